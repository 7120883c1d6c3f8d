"""Takes the pictures of README and docs again: `make pictures`. Tests show them, in a browser.

With the font Lato, they look like Slack (Debian: apt-get install fonts-lato).
"""

import os
import subprocess
import sys
import tempfile
from pathlib import Path

from PIL import Image

ROOT = Path(__file__).parents[1]
SWEEP = "tests/demo/slack/test_sweep_in_channel.py"
PICTURES = {
    "approval.png": (
        "tests/e2e/test_story.py::test_a_question_becomes_a_cure_that_the_kernel_confirms",
        "approval.png",
    ),
    "sweep.png": (
        f"{SWEEP}::test_a_digest_with_its_pictures_is_read_its_card_approved_and_a_finding_silenced",
        "sweep-1-digest-light.png",
    ),
}
"""By name in docs/images: the test that shows it, and the name of its screenshot."""
COLOURS = 128  # a quarter of the size, and nobody sees a difference


def main() -> None:
    """Run the tests, and keep their screenshots with fewer colours."""
    with tempfile.TemporaryDirectory() as shots:
        tests = [test for test, _ in PICTURES.values()]
        done = subprocess.run(
            [sys.executable, "-m", "pytest", "-q", *tests],
            cwd=ROOT,
            env={**os.environ, "STORY_SHOTS": shots},
            check=False,
        )
        if done.returncode:
            sys.exit(done.returncode)
        for name, (_, shot) in PICTURES.items():
            with Image.open(Path(shots) / shot) as picture:
                few = picture.convert("RGB").quantize(COLOURS, dither=Image.Dither.NONE)
                few.save(ROOT / "docs/images" / name, optimize=True)


if __name__ == "__main__":
    main()
