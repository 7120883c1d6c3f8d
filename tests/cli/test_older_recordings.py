"""A recording stays usable after its playbook has gained a probe."""

import pytest

from bot.settings import CHECKED_OUT_PLAYBOOKS

RECORDING = CHECKED_OUT_PLAYBOOKS / "cases/kernel-log/recordings/floods.yaml"
"""It was made before `kernel-log` needed the probe `addresses`."""


@pytest.mark.parametrize(("playbook", "status"), [("kernel-log", 0), ("listen-queue", 3)])
def test_a_missing_probe_counts_only_if_a_check_needs_it(netdiag, tmp_path, playbook, status):
    hosts = f"hosts: {{web: {{address: recorded, transport: replay, recording: '{RECORDING}'}}}}\n"
    (tmp_path / "inventory" / "hosts.yaml").write_text(hosts)
    assert netdiag("diagnose", "web", playbook).exit_code == status
