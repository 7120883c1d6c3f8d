"""The lines of the limits about logs and configuration: the gate accepts them, and the probes enforce them."""

from collections.abc import Iterator

import pytest

from bot.core.visit.unprivileged import UNPRIVILEGED
from tests.fakes.gate import GateHost
from tests.shells import EACH_SYSTEM

pytestmark = pytest.mark.needs("root")
PRIVACY_LINES = ("deny logs", "deny configuration", "allow log-lines", "allow private-reads")
REPORT_SCRIPT = f"""{UNPRIVILEGED}
run_visit() {{
  for line in 'deny[[:space:]]+logs' 'deny[[:space:]]+configuration' 'allow[[:space:]]+log-lines' \\
    'allow[[:space:]]+private-reads'; do
    if limits_have "$line"; then echo yes; else echo no; fi
  done
}}
"""


@pytest.fixture(scope="module", params=EACH_SYSTEM)
def gate(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[GateHost]:
    """A gate whose visit prints which of these lines a probe finds."""
    host = GateHost(tmp_path_factory.mktemp("gate"), request.param, {"visit": REPORT_SCRIPT})
    with host.serve(["env", "NETDIAG_LIMITS=/dev/null"]):
        yield host


@pytest.mark.parametrize("spelling", ["{} {}", "{} {}\r", "\t{}\t \t{} ", "{}\r{}", "{} {}#é", "{} {} # why\r"])
def test_the_probes_find_every_spelling_that_the_gate_accepts(gate: GateHost, spelling: str) -> None:
    for line in PRIVACY_LINES:
        gate.allow("allow read", *(f"# {other}" for other in PRIVACY_LINES), spelling.format(*line.split()))
        assert gate.send("visit|n|1").stdout.decode().split() == [
            "yes" if line == other else "no" for other in PRIVACY_LINES
        ]
        assert f"\nprivacy {line}\n" in gate.send("describe").stdout.decode()


@pytest.mark.parametrize(
    "line", ["deny", "deny log", "deny files", "deny logs host", "deny log-lines", "allow log-lines host", "allow logs"]
)
def test_unsupported_privacy_line_is_malformed(gate: GateHost, line: str) -> None:
    gate.allow("allow read", line)
    assert gate.send("visit|n|1").refusal == f"{gate.limits}:2 is malformed"


def test_a_request_cannot_choose_the_limits_file(gate: GateHost) -> None:
    gate.allow("allow read", "deny logs")
    assert "unknown parameter" in gate.send("visit|n|1\twith|NETDIAG_LIMITS|/dev/null").refusal
