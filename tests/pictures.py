"""Retakes the screenshots in the README and the manual by running browser tests: `make pictures`."""

import os
import subprocess
import sys
import tempfile
from pathlib import Path

from PIL import Image

ROOT = Path(__file__).parents[1]
PICTURES = {
    "approval.png": (
        "tests/e2e/test_story.py::test_diagnosis_leads_to_an_approved_and_verified_fix",
        "approval.png",
    ),
    "sweep.png": (
        "tests/e2e/test_story.py::test_a_sweep_posts_a_digest_with_a_fix_that_includes_the_restart",
        "sweep.png",
    ),
    "script.png": (
        "tests/demo/slack/test_approval_cards.py::test_the_card_of_a_script_shows_its_command_description_and_user",
        "script.png",
    ),
}
"""For each file in docs/images: the test that takes it, and the name of its screenshot."""
PALETTE_SIZE = 128  # a quarter of the size, with no visible difference


def main() -> None:
    """Run the tests, and keep their screenshots with fewer colours."""
    with tempfile.TemporaryDirectory() as screenshot_directory:
        tests = [test for test, _ in PICTURES.values()]
        result = subprocess.run(
            [sys.executable, "-m", "pytest", "-q", *tests],
            cwd=ROOT,
            env={**os.environ, "STORY_SHOTS": screenshot_directory},
            check=False,
        )
        if result.returncode:
            sys.exit(result.returncode)
        for name, (_, screenshot_name) in PICTURES.items():
            with Image.open(Path(screenshot_directory) / screenshot_name) as picture:
                quantized = picture.convert("RGB").quantize(PALETTE_SIZE, dither=Image.Dither.NONE)
                quantized.save(ROOT / "docs/images" / name, optimize=True)


if __name__ == "__main__":
    main()
