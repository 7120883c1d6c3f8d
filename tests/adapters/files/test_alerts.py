"""Tests reading `alerts.yaml`: valid files, and that all errors are reported at once with their lines."""

from pathlib import Path

import pytest

from bot.adapters.files.alerts import FileAlerts, read_alerts
from bot.core.alert.route import AlertRouting
from bot.core.errors import ConfigError
from tests import phrases

VALID_YAML = """\
channel: C0ALERTS
owner: alice
messages_per_hour: 5
again: 1h
routes:
  - name: conntrack
    match: {alertname: NearlyFull, port: 80, busy: true}
    playbooks: [conntrack]
    params: {port: "{port}", deep: true, of: 3}
  - {name: web, match_re: {job: "web|shop"}, host: "{node}", by: role, channel: C0WEB, owner: bob, diagnose: false}
default: {}
"""

ERROR_CASES: dict[str, tuple[str, str]] = {
    "an unknown key": ("channel: C0A\nruotes: []\n", 'f:2: unknown key "ruotes"; did you mean "routes"?'),
    "an unknown key of a route": (
        "channel: C0A\nroutes:\n  - {name: a, match: {a: b}, playbook: [x]}\n",
        'f:3: unknown key "playbook" in routes.0; did you mean "playbooks"?',
    ),
    "a name twice": (
        "channel: C0A\nroutes:\n  - {name: a, match: {a: b}}\n  - {name: a, match: {a: c}}\n",
        "f:4: route a is defined twice (first on line 3); rename one",
    ),
    "no channel": (
        "routes:\n  - {name: a, match: {a: b}}\n",
        "f:2: no channel for the results; set `channel` here or at the top",
    ),
    "a channel's name": ("channel: general\ndefault: {}\n", 'f:1: "general" is not a channel ID'),
    "a pattern": (
        "channel: C0A\nroutes:\n  - {name: a, match_re: {job: '('}}\n",
        "f:3: job: invalid pattern: missing ): (; the syntax is RE2",
    ),
    "looking around": (
        "channel: C0A\nroutes:\n  - {name: a, match_re: {job: '(?=a)'}}\n",
        "f:3: job: invalid pattern: invalid perl operator: (?=; the syntax is RE2",
    ),
    "nothing to match": (
        "channel: C0A\nroutes:\n  - {name: a}\n",
        "f:3: route a has no `match`; use `default` for all other alerts",
    ),
    "a label's name": (
        "channel: C0A\nroutes:\n  - {name: a, match: {a-b: x}}\n",
        'f:3: "a-b" is not a valid label name',
    ),
    "a brace": (
        "channel: C0A\ndefault: {host: '{instance'}\n",
        'f:2: host: "{instance" has an unmatched brace; write a label as "{instance}"',
    ),
    "nothing of the alert": (
        "channel: C0A\ndefault: {host: ingress, by: role}\n",
        'f:2: host: "ingress" contains no alert label; use "{instance}"',
    ),
    "a span": ("channel: C0A\nagain: soon\n", 'f:2: again: "soon" is not a duration; use 15m or 1h'),
    "too many": (
        "channel: C0A\nhosts_at_once: 1000\n",
        "f:2: hosts_at_once: must be at most 200, not 1000",
    ),
    "a number for a name": ("channel: 7\n", "f:1: channel: must be a string, not 7"),
    "not YAML": ("routes: [", "f:2: invalid YAML:"),
    "an alias": ("channel: &c C0A\n", "f:1: anchors (&c) are not supported"),
    "the default's name": (
        "channel: C0A\nroutes:\n  - {name: default, match: {a: b}}\n",
        "f:3: a route cannot be named default; use the top-level key `default`",
    ),
}


def test_valid_file_is_parsed() -> None:
    routing = read_alerts(VALID_YAML.encode(), "f", "1")
    first, second, last = routing.routes
    assert [(match.label, match.equal) for match in first.match] == [
        ("alertname", "NearlyFull"),
        ("port", "80"),
        ("busy", "true"),
    ]
    assert first.params == {"port": "{port}", "deep": "true", "of": "3"}
    assert (first.channel, first.owner, first.location) == ("C0ALERTS", "alice", "f:6")
    assert (second.channel, second.owner, second.inventory_label, second.diagnose) == ("C0WEB", "bob", "role", False)
    assert (last.name, last.match, last.host) == ("default", (), "{instance}")
    assert (routing.messages_per_hour, routing.cooldown_seconds) == (5, 3_600)


@pytest.mark.parametrize("name", ERROR_CASES)
def test_error_is_reported_with_its_line_and_advice(name: str) -> None:
    text, expected = ERROR_CASES[name]
    with pytest.raises(ConfigError) as raised:
        read_alerts(text.encode(), "f", "1")
    assert expected in str(raised.value)


def test_all_errors_are_reported_together_in_line_order() -> None:
    text = "again: x\nroutes:\n  - {name: a}\n  - {name: a, match: {a-b: c}, host: '}'}\n"
    with pytest.raises(ConfigError) as raised:
        read_alerts(text.encode(), "f", "1")
    lines = [int(line.split(":")[1]) for line in str(raised.value).splitlines()]
    assert lines == sorted(lines)
    assert len(lines) == 7


def test_routes_stay_active_while_the_file_is_being_replaced(tmp_path: Path) -> None:
    """Alertmanager would not resend an alert that was rejected because the file was missing."""
    file = tmp_path / "alerts.yaml"
    routes = FileAlerts(tmp_path)
    file.write_text(VALID_YAML)
    routes.start()
    file.unlink()
    assert (routes.exists, len(routes.routing().routes)) == (True, 3)
    routes.activate(routes.read())
    assert (routes.exists, len(routes.routing().routes)) == (False, 0)


def test_the_file_is_read_again_when_it_changed(tmp_path: Path) -> None:
    file = tmp_path / "alerts.yaml"
    routes = FileAlerts(tmp_path)
    assert (routes.exists, routes.routing()) == (False, AlertRouting())
    file.write_text(VALID_YAML)
    assert (routes.exists, len(routes.routing().routes)) == (True, 3)
    assert routes.routing() is routes.routing()
    file.write_text("channel: [")
    assert len(routes.routing().routes) == 3
    assert "alerts.yaml:2: invalid YAML" in routes.error_message
    file.write_text("")
    assert (routes.routing().routes, routes.error_message) == ((), "")


def test_file_that_was_never_valid_raises_a_config_error(tmp_path: Path) -> None:
    (tmp_path / "alerts.yaml").write_text("channel: [")
    with pytest.raises(ConfigError, match="invalid YAML"):
        FileAlerts(tmp_path).routing()


def test_world_writable_file_is_rejected(tmp_path: Path) -> None:
    file = tmp_path / "alerts.yaml"
    file.write_text(VALID_YAML)
    file.chmod(0o666)
    with pytest.raises(ConfigError, match=f"{phrases.WORLD_WRITABLE}; run chmod o-w"):
        FileAlerts(tmp_path).routing()
