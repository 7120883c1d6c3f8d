"""Prepares the simulator for a team's real hosts.

The simulator has no login, so none of its users is in the policy: they cannot request or approve a change, capture
packets or make a private read. The policy's only approver has no account, and exists so that fixes are shown.
"""

import shutil
from datetime import datetime
from pathlib import Path

from netdiag_demo.fleet.inventory_files import write_sweeps, write_yaml

NOTICE = (
    "These hosts are real. The simulator has no login, so its users are not in policy.yaml: "
    "nobody here can approve a change, or use tail or show config."
)
_APPROVER = "your-approvers"


def write_config(directory: Path, known_hosts: Path, channel: str, first_sweep: datetime) -> None:
    """Replace the directory with one that has only the team's host keys, and none of its other files."""
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir(mode=0o700)
    if known_hosts.is_file():
        shutil.copyfile(known_hosts, directory / "known_hosts")
    approval = {"people": 1, "from": ["on-call"], "ttl": "30m"}
    policy = {
        "people": {_APPROVER: {"terminal": "netdiag-no-such-user"}},
        "groups": {"on-call": [_APPROVER]},
        "rules": [{"risk": ["low", "medium", "high"], "approve": approval}],
    }
    write_yaml(directory / "policy.yaml", policy)
    write_sweeps(directory, _APPROVER, channel, first=first_sweep)
    for file in directory.iterdir():
        file.chmod(0o600)
