"""The real ansible-playbook applies an export, and changes nothing in a second run."""

import os
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from bot.adapters.files.ansible_export import write_playbook
from bot.core.change.approval import ChangeRecord, ChangeState
from bot.core.change.approval.record import Loss
from tests.fakes.approval import build_change

REASON = """INC-7: {{ 6 * 7 }} {% if %} "it's" \\ # ünïcode"""
APPLY_TWICE = """
mount -t tmpfs none /etc/sysctl.d
for _ in 1 2; do "$1" -c local -i node-3, -e ansible_become=false -e ansible_python_interpreter="$2" play.yml; done
sysctl -n net.ipv4.ip_local_port_range
cat /etc/sysctl.d/*
"""


def make_record(loss=None, **fields):
    change = build_change(**{"host": "node-3", "reason": REASON, **fields})
    return ChangeRecord(change=change, digest=change.digest, state=ChangeState.DONE, loss=loss)


@pytest.mark.parametrize(
    ("fields", "reason"),
    [
        ({"action": "ipvs.drain"}, "it is not a sysctl"),
        ({"loss": Loss(reason="reset", at="")}, "it is no longer in effect"),
        ({"host": "all"}, "as a pattern"),
        ({"host": "a\n- hosts: all"}, "as a pattern"),
    ],
)
def test_what_is_left_out_is_named(fields, reason):
    playbook, (omission,) = write_playbook([make_record(**fields)])
    assert omission.endswith(reason)
    assert omission in playbook
    assert [play["tasks"] for play in yaml.safe_load(playbook)] == [[]]


@pytest.mark.needs("namespaces", "sysctl")
def test_ansible_applies_the_export_once_and_evaluates_no_reason(tmp_path):
    ports = {"key": "net.ipv4.ip_local_port_range", "value": "20000 61000"}
    playbook, _ = write_playbook([make_record(**{"with": ports})])
    (tmp_path / "play.yml").write_text(playbook)
    ansible = Path(sys.executable).with_name("ansible-playbook")
    command = ["unshare", "--net", "--mount", "sh", "-ec", APPLY_TWICE, "sh", ansible, sys.executable]
    variables = {"LC_ALL": "C.UTF-8", "ANSIBLE_HOME": str(tmp_path), "ANSIBLE_REMOTE_TMP": str(tmp_path)}
    result = subprocess.run(
        command, cwd=tmp_path, env=os.environ | variables, input="", capture_output=True, text=True, check=False
    )
    assert result.returncode == 0, result.stdout + result.stderr
    assert [word for word in result.stdout.split() if word.startswith("changed=")] == ["changed=2", "changed=0"]
    assert REASON in result.stdout
    assert result.stdout.endswith("20000\t61000\nnet.ipv4.ip_local_port_range = 20000 61000\n")
