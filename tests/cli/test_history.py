"""`netdiag history` shows measures, forecasts and faults; `netdiag learn` learns baselines or says what is missing."""

import asyncio
import functools
import json
import shutil
from collections.abc import Callable, Coroutine
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from bot.adapters.store import Store
from bot.app import SystemClock
from bot.core.errors import RequestError
from bot.core.faults.fault import Fault, FaultStage
from bot.core.report.measure import Measure
from bot.core.report.report import HostReport, Severity, Status
from bot.engine.ports.store import VisitResults
from tests.adapters.store.databases import fill_once
from tests.cli.conftest import Netdiag

pytestmark = pytest.mark.integration

SHIPPED_PLAYBOOKS = Path(__file__).resolve().parents[2] / "playbooks"
HOSTS = "hosts:\n" + "".join(
    f"  web-{number}: {{address: 192.0.2.{number}, labels: {{role: web}}}}\n" for number in range(1, 5)
)
DAYS = 3


def example_measures(number: int, hours: float) -> tuple[Measure, ...]:
    """Every host has some sockets; web-1 has leaked descriptors for ten hours."""
    leaked = max(0.0, 40 * (hours - 24 * DAYS + 10)) if number == 1 else 0.0
    return (
        Measure(
            id="process-descriptors",
            playbook="socket-fds",
            scope={"namespace": "shop", "process": "legacy-api", "pid": 17},
            value=300 + leaked + hours % 3,
            limit=1024,
        ),
        Measure(id="sockets-used", playbook="tcp-memory", scope={"namespace": "host"}, value=400 + number + hours % 5),
    )


async def write_visits(state: Path, visits: int) -> None:
    store = await Store.open(state, SystemClock())
    try:
        started = datetime.now(UTC) - timedelta(days=DAYS)
        for step in range(visits):
            hours = 24 * DAYS * step / max(1, visits - 1)
            visit_time = started + timedelta(hours=hours)
            hosts = [
                HostReport(host=f"web-{number}", status=Status.OK, measures=example_measures(number, hours))
                for number in range(1, 5)
            ]
            await store.history.save_results(
                VisitResults(visit_time, f"r{step}", hosts, [example_fault(visit_time)] if step == visits - 1 else [])
            )
    finally:
        await store.close()


def example_fault(visit_time: datetime) -> Fault:
    return Fault(
        host="web-1",
        fingerprint="f1",
        id="close-wait-leak",
        playbook="socket-fds",
        severity=Severity.WARNING,
        summary="legacy-api[17] in shop holds 380 sockets in CLOSE_WAIT",
        stage=FaultStage.OPEN,
        first=visit_time,
        since=visit_time,
        last=visit_time,
    )


@pytest.fixture
def state(netdiag: Netdiag, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    playbook_dir = tmp_path / "playbooks"
    playbook_dir.mkdir()
    for name in ("socket-fds", "tcp-memory"):  # only those whose measures are stored here: loading all takes longer
        shutil.copy(SHIPPED_PLAYBOOKS / f"{name}.yaml", playbook_dir)
    monkeypatch.setenv("NETDIAG_PLAYBOOKS", str(playbook_dir))
    (tmp_path / "inventory" / "hosts.yaml").write_text(HOSTS)
    return Path(tmp_path / "state")


@functools.cache
def visits_to_copy(visits: int) -> Callable[[Path], Coroutine[None, None, None]]:
    return fill_once(lambda state: write_visits(state, visits))


def store_visits(state: Path, visits: int) -> None:
    asyncio.run(visits_to_copy(visits)(state))


def test_history_shows_a_sparkline_forecast_and_faults(netdiag: Netdiag, state: Path) -> None:
    store_visits(state, 145)
    result = netdiag("history", "web-1", "--state", str(state))
    assert result.exit_code == 0, result.output
    assert "Open file descriptors" in result.stdout
    assert "legacy-api in shop" in result.stdout
    assert "▁" in result.stdout
    assert "(likely)" in result.stdout
    assert "close-wait-leak" in result.stdout


def test_history_as_json_has_points_slope_and_forecast(netdiag: Netdiag, state: Path) -> None:
    store_visits(state, 145)
    result = netdiag("history", "web-1,web-2", "--measure", "process-*", "--format", "json", "--state", str(state))
    output = json.loads(result.stdout)
    assert output["schema"] == "netdiag.history/1"
    leaking_host, healthy_host = output["hosts"]
    (measure,) = leaking_host["measures"]
    assert (measure["id"], measure["unit"], measure["limit"]) == ("process-descriptors", "descriptors", 1024)
    assert measure["forecast"]["confidence"] == "likely"
    assert 5 * 3600 < measure["forecast"]["soonest_seconds"] < 12 * 3600  # 324 of 1024 are left at 40 an hour
    assert len(measure["points"]) == 145
    assert [quiet_measure["forecast"]["confidence"] for quiet_measure in healthy_host["measures"]] == ["no statement"]
    assert leaking_host["faults"][0]["open"] is True


def test_picture_option_requires_a_single_host(netdiag: Netdiag, state: Path, tmp_path: Path) -> None:
    store_visits(state, 20)
    file = tmp_path / "web-1.png"
    result = netdiag("history", "web-1", "--picture", str(file), "--state", str(state))
    assert result.exit_code == 0, result.output
    assert file.read_bytes().startswith(b"\x89PNG")
    failed_result = netdiag("history", "all", "--picture", str(file), "--state", str(state))
    assert isinstance(failed_result.exception, RequestError)
    assert "takes one host" in str(failed_result.exception)


@pytest.mark.usefixtures("initialized_state")
def test_history_handles_an_unvisited_host_and_invalid_durations(netdiag: Netdiag, state: Path, tmp_path: Path) -> None:
    result = netdiag("history", "web-3", "--state", str(state))
    assert result.exit_code == 0, result.output
    assert "no measures stored" in result.stdout
    file = tmp_path / "x.png"
    durations = ["soon", "36501d", "99999w", "36500d 1h", f"{'9' * 5_000}h"]
    for args in (["web-9"], *(["web-3", "--since", since] for since in durations), ["web-3", "--picture", str(file)]):
        assert isinstance(netdiag("history", *args, "--state", str(state)).exception, RequestError)
    assert not file.exists()
    result = netdiag("history", "web-3", "--since", "99999w", "--state", str(state))
    assert str(result.exception) == '"99999w" exceeds the limit of 36500 days'
    assert netdiag("history", "web-3", "--since", "36500d", "--state", str(state)).exit_code == 0


def test_learn_stores_baselines_for_hosts_and_roles(netdiag: Netdiag, state: Path) -> None:
    store_visits(state, 60)
    result = netdiag("learn", "web-2", "--format", "json", "--state", str(state))
    assert result.exit_code == 0, result.output
    output = json.loads(result.stdout)
    assert {baseline["subject"] for baseline in output["norms"]} == {"host:web-2", "role:web"}
    host_baseline = next(n for n in output["norms"] if (n["subject"], n["measure"]) == ("host:web-2", "sockets-used"))
    assert 402 <= host_baseline["low"] < host_baseline["middle"] < host_baseline["high"] <= 407
    assert host_baseline["visits"] == 60
    text_result = netdiag("learn", "--state", str(state))
    assert "role web" in text_result.stdout
    assert "legacy-api in shop" in text_result.stdout


def test_learn_reports_insufficient_samples(netdiag: Netdiag, state: Path) -> None:
    store_visits(state, 5)
    result = netdiag("learn", "--state", str(state))
    assert result.exit_code == 3
    assert "5 samples within 3 days; 30 samples over 24 h are needed" in result.stdout
