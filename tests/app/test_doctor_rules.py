"""`doctor` says what each gate host allows, and gives the missing lines."""

from bot.app.doctor_rules import check_rules
from bot.engine.diagnosis.check_access import GateAccess, HostAccess


def describe(rules, services=()):
    gate = GateAccess(rules=rules, error="", grants_shell=False, services=services)
    return str(list(check_rules([("web-1", HostAccess.model_construct(gate=gate))])))


def test_a_rule_for_one_value_does_not_count_as_allowing_the_fix():
    text = describe(("read", "sysctl.set host net.core.somaxconn 8192"))
    assert "sockets, queues, set (not allowed: prune, timeouts" in text
    assert "fixes: none" in text


def test_lines_are_given_only_for_missing_rules_and_plain_names():
    text = describe(("read", "service.restart host nginx*"), ("nginx.service", "shop", "*", "a,b", "ssh.service"))
    assert "allow service.restart host shop" in text
    assert text.count("allow service.restart") == 1
