"""The tutorial of docs/playbook-sysctl.md works as written, on a real kernel."""

import json
import os
import re
import shlex
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
TUTORIAL = (ROOT / "docs" / "playbook-sysctl.md").read_text("utf-8")
(_, SANDBOX_COMMAND), *STEPS = re.findall(r"^```(\w*)\n(.*?)^```", TUTORIAL, re.DOTALL | re.MULTILINE)
"""The command that starts the sandbox, and the steps inside it."""


@pytest.mark.needs("sysctl", "ip")
def test_the_tutorial_leads_from_nothing_to_an_approved_fix(tmp_path: Path) -> None:
    *unshare_prefix, shell = shlex.split(SANDBOX_COMMAND)
    assert shell == "bash"
    if subprocess.run([*unshare_prefix, "true"], capture_output=True, check=False).returncode:
        pytest.skip("this machine does not allow user namespaces")
    result = subprocess.run(
        [*unshare_prefix, sys.executable, "-m", "tests.playbooks.reader"],
        input=json.dumps(STEPS),
        cwd=tmp_path,
        env=os.environ
        | {"PYTHONPATH": str(ROOT), "NETDIAG_STATE": str(tmp_path / "state"), "TERM": "dumb", "NETDIAG_WINDOW": "0.2"},
        capture_output=True,
        text=True,
        check=False,
    )
    assert result.returncode == 0, result.stdout + result.stderr
