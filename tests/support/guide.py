"""The examples in the contributor's guide."""

import re
from pathlib import Path

ROOT = Path(__file__).parents[2]
GUIDE = "".join(page.read_text("utf-8") for page in sorted(ROOT.glob("docs/contributing/*.md")))
EXAMPLES = dict(re.findall(r"```\w+\n# (\S+)\n(.*?)```", GUIDE, re.DOTALL))
"""The files by their path, which is the first line of each block."""
