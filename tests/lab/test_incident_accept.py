"""The accept queue of nginx in a pod overflows.

netdiag names the process, pod and queue. One approval raises somaxconn and restarts nginx, and its clients stop
failing. If the restart fails, somaxconn is rolled back.
Queues that are only full, old or slow are not reported.
"""

import asyncio
from collections import deque
from collections.abc import AsyncIterator, Awaitable, Callable
from pathlib import Path

import pytest
import pytest_asyncio

from bot.core.change.approval import ChangeState, Effect
from bot.core.report.report import HostReport, Offer, Severity, Status
from bot.core.visit.snapshot import Snapshot
from netdiag_demo import Fleet, fleet_unavailable_reason
from netdiag_demo.fleet.disk import find_python
from tests.lab.app import PEOPLE, REQUESTER, LabApp, get_proposal, open_lab_app
from tests.lab.nginx_pod import RECREATE_POD, clients_fail, clients_recover

pytestmark = pytest.mark.asyncio(loop_scope="module")
BOOK = "listen-queue"
SAMPLE = 0.4
"""Seconds between two looks at a value of the kernel."""


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def here(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[LabApp]:
    reason = fleet_unavailable_reason()
    if reason is not None:
        pytest.skip(f"cannot run hosts in namespaces on this machine: {reason}")
    place = tmp_path_factory.mktemp("accept")
    async with (
        Fleet.up(place / "fleet", hosts=3, people=PEOPLE) as fleet,
        open_lab_app(fleet, Path(place / "state")) as opened,
    ):
        yield opened


async def in_shop(fleet: Fleet, command: str) -> str:
    """Return the output of a command in the container's network namespace."""
    return await fleet.sh("node-3", f"nsenter -t $(cat /run/nginx.pid) -n {command}")


async def queue(fleet: Fleet) -> tuple[int, int]:
    """Return Recv-Q and Send-Q of the container's server, or 0 and 0 if it does not listen."""
    words = (await in_shop(fleet, "ss -Hltn sport = :80")).split()
    return (int(words[1]), int(words[2])) if words else (0, 0)


async def limits(fleet: Fleet) -> tuple[str, int]:
    """Return the limit of the container's network namespace, and the one that its server uses."""
    return await in_shop(fleet, "cat /proc/sys/net/core/somaxconn"), (await queue(fleet))[1]


async def waiting(fleet: Fleet, clients: int) -> bool:
    return (await queue(fleet))[0] > clients


async def overflows(fleet: Fleet) -> int:
    names, values = (await in_shop(fleet, "grep ^TcpExt /proc/net/netstat")).splitlines()
    return int(dict(zip(names.split(), values.split(), strict=True))["ListenOverflows"])


async def wait_until(what: Callable[[], Awaitable[bool]], seconds: int = 60) -> None:
    for _ in range(int(seconds / SAMPLE)):
        if await what():
            return
        await asyncio.sleep(SAMPLE)
    pytest.fail("the condition did not become true in time")


async def recreate_pod(fleet: Fleet) -> None:
    """Start a new pod with a queue of 128 and new counters, and wait until its clients overflow the queue.

    All clients are disconnected at once and return together, so at first the queue is full only in bursts.
    """
    await fleet.sh("node-3", RECREATE_POD)
    full = deque[bool]([], 12)  # the server empties it every 2.2 s, and a busy machine is slow to fill it again

    async def overflowing() -> bool:
        full.append((await queue(fleet))[0] > 128)
        return sum(full) >= 8 and await overflows(fleet) > 0

    await wait_until(overflowing)


async def diagnose_until(lab: LabApp, shows: Callable[[HostReport], bool], *more: str) -> HostReport:
    """Look at the host up to five times. On a busy machine its server and its clients stand still now and then."""
    for _ in range(5):
        report = await lab.diagnose("node-3", BOOK, *more)
        if shows(report):
            break
    return report


async def diagnose_overflow(lab: LabApp, *more: str) -> HostReport:
    """Look at the host until its queue was full in two of three samples."""
    return await diagnose_until(lab, lambda report: "accept-queue-overflow" in problem_ids(report), *more)


def problem_ids(report: HostReport) -> set[str]:
    """Return the findings that report a fault."""
    return {finding.id for finding in report.findings if finding.severity is not Severity.INFO}


@pytest.mark.incident
async def test_an_overflow_is_named_fixed_by_one_approval_verified_and_rolled_back(here: LabApp) -> None:
    await recreate_pod(here.fleet)

    await clients_fail(here.fleet.instance)
    report = await diagnose_overflow(here, "socket-fds")  # what the server closes late is no leak
    assert report.status is Status.CRITICAL
    found = {finding.id: finding for finding in report.findings}
    full = found["accept-queue-overflow"]
    assert full.scope["process"] == "nginx"
    assert full.scope["local"] == "0.0.0.0:80"
    assert full.evidence["pod"] == "web/shop-6d4cf56db6-x7k2p"
    assert (full.evidence["recv_q"], full.evidence["send_q"]) == (129, 128)
    assert full.explained_by is None
    assert {finding.explained_by for finding in report.findings if finding is not full} <= {full.fingerprint}

    fix = get_proposal(report, "accept-queue-overflow", "sysctl.set")
    assert "128 → 4096" in fix.title
    done = await here.approve_and_apply(fix)
    assert (done.state, done.effect, [vote.person for vote in done.votes]) == (
        ChangeState.DONE,
        Effect.RESOLVED,
        ["bob"],
    ), done
    assert [step.action for step in done.change.later] == ["service.restart"]
    assert await limits(here.fleet) == ("4096", 4096)
    await clients_recover(here.fleet.instance)
    before = await overflows(here.fleet)
    again = await diagnose_until(here, lambda report: not problem_ids(report))
    assert not problem_ids(again), again.findings
    assert "accept-queue-overflow" in again.healthy
    assert await overflows(here.fleet) == before, "the longer queue has room for every client"

    master = await here.fleet.sh("node-3", "cat /run/nginx.pid")
    undo = await here.app.change_service.revert(done.change.id, await here.app.directory.get_account("terminal:root"))
    undone = await here.finish(undo.change.id)
    assert undone.state is ChangeState.DONE, undone
    assert await limits(here.fleet) == ("128", 4096), "nginx keeps the longer queue until its next restart"
    assert await here.fleet.sh("node-3", "cat /run/nginx.pid") == master


async def test_somaxconn_is_rolled_back_if_the_restart_fails(here: LabApp) -> None:
    await recreate_pod(here.fleet)
    fix = get_proposal(await diagnose_overflow(here), "accept-queue-overflow", "sysctl.set")
    script = "/etc/init.d/nginx"
    await here.fleet.sh(
        "node-3", f"cp -p {script} /run/nginx.init; sed -i '2i [ \"$1\" != restart ] || exit 3' {script}"
    )
    try:
        record = await here.approve_and_apply(fix)
        assert record.state is ChangeState.REVERTED, record
        assert record.reason.startswith("step 2 of 2 (restart nginx) was not applied: "), record.reason
        step = await here.app.store.get(record.change.later[0].change)
        assert step is not None
        assert step.state is ChangeState.FAILED
        assert await limits(here.fleet) == ("128", 128)
        output = await here.fleet.sh("node-3", "cat /var/lib/netdiag/changes/*/state")
        assert "confirmed" in output, output
    finally:
        await here.fleet.sh("node-3", f"mv /run/nginx.init {script}")


async def test_longer_queue_does_not_fix_a_slow_server(here: LabApp) -> None:
    """It turns nobody away any more, and everybody waits more than a minute."""
    settings = "/etc/default/nginx"
    change_service = here.app.change_service
    slow_server = f"COMMAND='{find_python()} -I -S /etc/netdiag-demo/shop.py 80 6'"
    await here.fleet.sh("node-3", f'cp {settings} /run/nginx.usual; echo "$1" >>{settings}', slow_server)
    try:
        await recreate_pod(here.fleet)
        report = await diagnose_overflow(here)
        found = {finding.id: finding for finding in report.findings}
        slow, full = found["accept-queue-slow"], found["accept-queue-overflow"]
        assert full.explained_by == slow.fingerprint
        rate = slow.evidence["accepted_per_second"]
        assert 1 < rate < 8, "6 clients a second, and fewer on a busy machine"
        assert slow.evidence["wait_seconds"] == pytest.approx(129 / rate, rel=0.3)
        assert not report.proposals, "a longer queue cannot help"

        # somebody raises the limit all the same
        await in_shop(here.fleet, "sysctl -qw net.core.somaxconn=4096")
        book, host = change_service.playbooks[BOOK], change_service.host("node-3")
        visit = await change_service.observer.observe(host, [book])
        assert isinstance(visit, Snapshot)
        again = Offer(action="service.restart", params={"unit": "nginx"})
        proposal = await change_service.propose(full, again, visit, host, REQUESTER, "r1", book.revision)
        assert proposal.refused is None, proposal.refused
        record = await here.approve_and_apply(proposal)
        assert (record.state, record.effect) == (ChangeState.DONE, Effect.PERSISTS), record
        assert " wait" in record.effect_note, record.effect_note
        assert (await queue(here.fleet))[1] == 4096
        await wait_until(lambda: waiting(here.fleet, 400))
        [left] = (await here.diagnose("node-3", BOOK)).findings
        assert left.id == "accept-queue-slow"
        assert left.evidence["wait_seconds"] > 60, "hundreds of clients, of whom 6 are accepted a second"
    finally:
        await here.fleet.sh("node-3", f"mv /run/nginx.usual {settings}; {RECREATE_POD}")


# --- similar, but no fault --------------------------------------------------------------------------------------------

FILL = """
import signal, socket, time
def server(backlog):
    return socket.create_server(("127.0.0.1", 0), backlog=backlog)
def dial(listener, count):
    callers = [socket.socket() for _ in range(count)]
    for caller in callers:
        caller.setblocking(False)
        caller.connect_ex(listener.getsockname())
    return callers
def served(listener, count):
    kept = []
    listener.settimeout(0.2)
    while len(kept) < count:
        try:
            kept.append(listener.accept()[0])
        except TimeoutError:
            pass
    return kept
"""
READY = '\nprint("ready", flush=True); signal.pause()\n'

OLD = """
listener = server(4)
callers = dial(listener, 30)
time.sleep(1)
kept = []
listener.settimeout(8)
try:
    while True:
        kept.append(listener.accept()[0])
except TimeoutError:
    pass
"""
ALIKE = {
    "old overflows and none new": (OLD, "0 4"),
    "a tiny backlog that is full by design": ("listener = server(4); callers = dial(listener, 5)", "5 4"),
    "half of a queue that waits for its turn": ("listener = server(128); callers = dial(listener, 60)", "60 128"),
    "many connections at once that were all taken": (
        "listener = server(128); callers = dial(listener, 100); kept = served(listener, 100)",
        "0 128",
    ),
}
# One after the other: clients that wait for long are a fault.
START_ALIKE = """\
. /etc/netdiag-demo/load.sh
rm -f /run/alike.*
started=0
for program in "$@"; do
    setsid "$PYTHON" -I -S -c "$program" </dev/null >>/run/alike.out 2>&1 &
    echo $! >>/run/alike.pids
    started=$((started + 1))
    becomes '[ "$(grep -c ready /run/alike.out)" = $started ]'
done
"""


@pytest.mark.slow
async def test_queue_without_drops_is_healthy(here: LabApp) -> None:
    counted = "nstat -asz TcpExtListenOverflows | awk '/Overflows/ {print $2}'"
    before = int(await here.fleet.sh("node-1", counted))
    programs = [FILL + text + READY for text, _ in ALIKE.values()]
    try:
        await here.fleet.sh("node-1", START_ALIKE, *programs, within=60)
        output = await here.fleet.sh("node-1", "ss -Hltn sport != :22 | awk '{print $2, $3}'")
        assert {shown for _, shown in ALIKE.values()} <= {*output.splitlines()}
        assert int(await here.fleet.sh("node-1", counted)) > before, "the old overflows"
        report = await here.diagnose("node-1", BOOK)
        assert report.status is Status.OK, report.findings
        assert not report.proposals
    finally:
        await here.fleet.sh("node-1", "kill -9 $(cat /run/alike.pids)")


DOZENS = """
import ctypes, os, signal, socket, subprocess
ready, tell = os.pipe()
for n in range(30):
    if os.fork() == 0:
        ctypes.CDLL(None).unshare(0x40000000)
        subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
        listener = socket.create_server(("127.0.0.1", 80), backlog=64)
        kept = [(socket.create_connection(listener.getsockname()), listener.accept()) for _ in range(100)]
        os.write(tell, b"x")
        signal.pause()
for n in range(30):
    os.read(ready, 1)
print("ready", flush=True)
signal.signal(signal.SIGTERM, lambda *_: os.killpg(0, 9))
signal.pause()
"""


@pytest.mark.slow
async def test_many_busy_namespaces_are_healthy(here: LabApp) -> None:
    start = f"""\
. /etc/netdiag-demo/env
setsid "$PYTHON" -I -S -c '{DOZENS.replace("'", '"')}' </dev/null >/run/dozens.out 2>&1 &
echo $! >/run/dozens.pid
for _ in $(seq 300); do grep -q ready /run/dozens.out && exit; sleep 0.1; done
cat /run/dozens.out >&2; exit 1
"""
    await here.fleet.sh("node-1", start, within=60)
    try:
        report = await here.diagnose("node-1", BOOK, "socket-fds", "tx-queue")
        assert report.status is Status.OK, (report.findings, report.undecided)
        assert not report.findings
    finally:
        await here.fleet.sh("node-1", "kill -9 -$(cat /run/dozens.pid)")
