"""netdiag forecasts correctly when a real leak will exhaust a small limit."""

import asyncio
from collections.abc import AsyncIterator
from pathlib import Path

import pytest
import pytest_asyncio

from bot.core.report.report import Finding, HostReport, Severity
from bot.core.trends.findings import add_trend_findings
from bot.core.trends.forecast import HISTORY_WINDOW
from bot.engine.diagnosis.observe import diagnose_host
from bot.engine.ports.store import VisitResults
from bot.engine.trends.load_history import load_trend_history
from netdiag_demo import Fleet, fleet_unavailable_reason
from tests.lab.app import PEOPLE, LabApp, open_lab_app

pytestmark = [pytest.mark.slow, pytest.mark.asyncio(loop_scope="module")]
LIMIT = 120
PER_SECOND = 4
PAUSE = 0.3
"""Seconds between two visits. Some visits must be between two steps of the leak."""
HORIZON = 3_600
REACHED = f"of {LIMIT}: at the limit"

CALLER = f"""
import socket, time
while True:
    try:
        socket.create_connection(("127.0.0.1", 9100), timeout=1).close()
    except OSError:
        pass
    time.sleep({1 / PER_SECOND})
"""
BEGIN = f"""\
. /etc/netdiag-demo/env
setsid "$PYTHON" -I -S /etc/netdiag-demo/leaky_server.py legacy-api 9100 {LIMIT} 64 </dev/null >/run/hoard.out 2>&1 &
for _ in $(seq 100); do ss -Hltn 'sport = :9100' | grep -q 9100 && break; sleep 0.1; done
setsid "$PYTHON" -I -S -c '{CALLER}' </dev/null >/run/caller.out 2>&1 &
"""


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def here(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[LabApp]:
    reason = fleet_unavailable_reason()
    if reason is not None:
        pytest.skip(f"cannot run hosts in namespaces on this machine: {reason}")
    place = tmp_path_factory.mktemp("forecast")
    async with (
        Fleet.up(place / "fleet", hosts=1, people=PEOPLE) as fleet,
        open_lab_app(fleet, Path(place / "state"), window=0.4) as opened,
    ):
        yield opened


async def sweep_host(lab: LabApp) -> HostReport:
    """Visit the host as a sweep does: diagnose it with the stored history, and store the new values."""
    app = lab.app
    (host,) = app.inventory.hosts.values()
    books = [app.operations.playbooks["socket-fds"]]
    report = diagnose_host(host, await app.operations.observer.observe(host, books), books, {})
    now = app.clock.now()
    history = app.fault_history.history
    past = await load_trend_history(history, [report], {}, now)
    (report,) = add_trend_findings([report], past, {}, now, HORIZON)
    await history.save_results(VisitResults(now, f"r{now.timestamp()}", [report]))
    return report


def find_forecast(report: HostReport) -> Finding | None:
    found = [finding for finding in report.findings if finding.id == "limit-forecast"]
    assert len(found) <= 1, found
    return found[0] if found else None


async def test_leak_is_forecast_before_it_reaches_its_limit(here: LabApp) -> None:
    await here.fleet.sh("node-1", BEGIN)
    forecasts: list[Finding] = []
    async with asyncio.timeout(180):
        while not forecasts or not forecasts[-1].summary.endswith(REACHED):
            finding = find_forecast(await sweep_host(here))
            if finding is not None:
                forecasts.append(finding)
            await asyncio.sleep(PAUSE)
    first = forecasts[0]
    last = forecasts[-1]

    assert first.evidence["value"] < LIMIT
    assert first.scope["process"] == "legacy-api"
    assert first.evidence["limit"] == LIMIT
    assert "will reach the limit in" in first.summary
    sure = [finding for finding in forecasts if finding.evidence.get("confidence") == "likely"]
    assert sure, [finding.summary for finding in forecasts]
    assert sure[0].severity is Severity.CRITICAL  # the whole range is within an hour
    assert sure[0].evidence["value"] < LIMIT

    assert last.summary.endswith(REACHED), [finding.summary for finding in forecasts]
    assert last.evidence["value"] >= LIMIT
    assert {finding.fingerprint for finding in forecasts} == {first.fingerprint}

    # the stored values show when the limit was really reached
    history = here.app.fault_history.history
    (key,) = [key for key in await history.measure_keys("node-1") if "legacy-api" in key]
    now = here.app.clock.now()
    points = await history.series("node-1", key, since=now - HISTORY_WINDOW)
    at_limit = next(point.at for point in points if point.mean >= LIMIT)
    when = next(point.at for point in points if point.mean == sure[0].evidence["value"])
    took = (at_limit - when).total_seconds()
    assert sure[0].evidence["reached_in_seconds"] <= took + 1  # reported in whole seconds
    assert took <= 2 * sure[0].evidence["reached_in_seconds_at_the_latest"] + 10  # visits are some seconds apart
