"""A route lookup is reported with the source, rules and tables that it used."""

import pytest

from bot.probes.flow_route.rules import describe_policy, list_rule_targets

DEFAULTS = ["0:\tfrom all lookup local", "32766:\tfrom all lookup main", "32767:\tfrom all lookup default"]
REPLY = "10.9.0.1 from 10.1.0.2"


@pytest.mark.parametrize(
    ("rule", "query", "table", "note"),
    [
        ("", REPLY, "main", ""),
        ("from 10.1.0.0/24 lookup 5", REPLY, "5", "from 10.1.0.2: rule 100, table 5"),
        ("from 10.1.0.0/24 lookup 5", REPLY, None, "from 10.1.0.2: rule 100, table 5; rule 32766, table main"),
        ("from 10.1.0.0/24 lookup 5", "10.9.0.1", "main", "without a source address: rule 32766, table main"),
        ("from 10.1.0.2 unreachable", REPLY, None, "from 10.1.0.2: rule 100, unreachable"),
        ("from all iif eth1 lookup 5", f"{REPLY} iif eth0", None, "from 10.1.0.2: rule 32766, table main"),
        ("not from all fwmark 0xca6c lookup 5", REPLY, "5", "from 10.1.0.2: table 5"),
    ],
)
def test_the_note_names_the_rules_that_match(rule: str, query: str, table: str | None, note: str) -> None:
    rules = [DEFAULTS[0], *([f"100:\t{rule}"] if rule else []), *DEFAULTS[1:]]
    assert describe_policy(query, rules, table) == (f" (looked up {note})" if note else "")


@pytest.mark.parametrize(
    ("rule", "table", "targets"),
    [("lookup 5", "5", ["5"]), ("lookup 5", None, ["5", "main"]), ("prohibit", None, ["prohibit"])],
)
def test_the_targets_are_those_of_the_rules_that_match(rule: str, table: str | None, targets: list[str]) -> None:
    assert list_rule_targets(REPLY, [DEFAULTS[0], f"100:\tfrom 10.1.0.2 {rule}", *DEFAULTS[1:]], table) == targets
    assert list_rule_targets(REPLY, DEFAULTS, table) == []
