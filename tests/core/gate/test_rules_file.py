"""A rules file is validated before it is installed, and never replaces a host's own edits."""

import random
import subprocess

import pytest

from bot import actions
from bot.adapters.files.gate_rules import MAX_BYTES, read_rules, write_rules
from bot.adapters.ssh.installer import DEFAULT_LIMITS
from bot.core.errors import ConfigError
from bot.core.gate.limits import allows, list_problems
from bot.core.visit.scripts import read_script
from tests.fakes.gate import GateHost
from tests.support.gate import DRY_RUN, KEY, VALID_REQUEST, make_apply_request, set_sysctl

STARTER = write_rules(["10.0.0.1", "web-1"], allows_fixes=True)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize("newline", ["\n", "\r\n", "\r"])
def test_line_ends_and_a_byte_order_mark_change_nothing(tmp_path, encoding, newline):
    (tmp_path / "rules").write_text(STARTER, encoding=encoding, newline=newline)
    assert read_rules(tmp_path / "rules") == STARTER.rstrip("\n")


@pytest.mark.parametrize(
    ("line", "problem"),
    [
        ("allow sysctl.st host", "sysctl.set"),
        ("allow sysctl.set net.core.somaxconn", "`host` or `anywhere`"),
        ("allow read host", "no further words"),
        ("deny sysctl.set host", "expected `allow"),
        ("allow service.restart host nginx haproxy", "too many patterns"),
        ("allow connect host 10.0.0.1, 10.0.0.2", "comma"),
        ("allow connect host 10.*", "would also match names"),
        ("allow connect host 10.0.0.0/33", "not a network"),
        ("allow connect host * 90..80", "not a range"),
        ("allow\N{NO-BREAK SPACE}capture host", "00A0"),
    ],
)
def test_an_invalid_rule_is_refused_with_its_line(tmp_path, line, problem):
    (tmp_path / "rules").write_text(f"# Zoë's rules\nallow read\n{line}\n")
    with pytest.raises(ConfigError, match=f"rules:3: .*{problem}"):
        read_rules(tmp_path / "rules")


@pytest.mark.parametrize("text", ["", "# allow read", "allow read\n" + "#" * MAX_BYTES], ids=["empty", "off", "large"])
def test_an_unusable_file_is_refused(tmp_path, text):
    (tmp_path / "rules").write_text(text)
    with pytest.raises(ConfigError, match="rules"):
        read_rules(tmp_path / "rules")


def test_the_default_file_only_allows_reading():
    lines = write_rules(["10.0.0.1"], allows_fixes=False).splitlines()
    assert [line for line in lines if line and not line.startswith("#")] == ["allow read"]


def test_the_gate_accepts_every_rule_that_the_validation_accepts(tmp_path):
    choose = random.Random(92).choices
    parts = ["10", "0", "10.0.0.0", "fd00::", ":", ".", "..", "/", "/8", "*", ",", " ", "a", "-", "#", "%"]
    lines = ["allow read", *(f"allow connect host {''.join(choose(parts, k=1 + n % 5))}" for n in range(1500))]
    invalid = dict(list_problems("\n".join(lines), actions.catalog().values()))
    valid = [line for number, line in enumerate(lines, 1) if number not in invalid]
    assert min(len(valid), len(invalid)) > 300
    with GateHost(tmp_path, replaced=DRY_RUN).serve() as gate:
        gate.allow(*valid, STARTER)
        refusal = gate.send(VALID_REQUEST).refusal
        assert not refusal, valid[int(refusal.split(":")[-1].split()[0]) - 1]


def test_doctor_and_the_gate_agree_on_the_starter_rules(tmp_path):
    rules = [line.removeprefix("allow ") for line in STARTER.splitlines() if line.startswith("allow ")]
    cases = [(KEY, "1024", True), (KEY, "1023", False), (KEY, "65536", False), ("net.ipv4.ip_forward", "1", False)]
    cases += [("net.ipv4.conf.eth0.rp_filter", "2", True), ("net.ipv4.conf.eth0.rp_filter", "0", False)]
    with GateHost(tmp_path, replaced=DRY_RUN).serve() as gate:
        gate.allow(STARTER)
        for key, value, expected in cases:
            assert allows(rules, f"sysctl.set {key} {value}") is expected
            assert (not gate.send(make_apply_request(set_sysctl(value, key=key))).refusal) is expected


@pytest.mark.parametrize(
    ("on_host", "installed", "decision"),
    [
        (None, None, "new"),
        (DEFAULT_LIMITS, None, "new"),
        (f"{DEFAULT_LIMITS}\ndeny logs", None, "refused"),
        ("allow read", None, "refused"),
        ("", None, "refused"),
        ("old", "old", "new"),
        ("edited", "old", "refused"),
        ("new", "old", "new"),
        ("edited", "new", "kept"),
    ],
)
def test_only_unedited_rules_are_replaced(tmp_path, on_host, installed, decision):
    for name, text in {"limits": on_host, "limits.installed": installed}.items():
        if text is not None:
            (tmp_path / name).write_text(f"{text}\n")
    script = read_script("bot.core.gate", "install_limits.sh", LIMITS="limits", NEW_LIMITS="new")
    script += 'fail() { echo refused; exit; }; protect_edited_limits; echo "${NEW_LIMITS:-kept}"'
    assert subprocess.check_output(["sh", "-c", script], cwd=tmp_path, text=True).split()[-1] == decision
