"""Two readings of a host's sockets show whether a service is back, and whether it has served a client."""

import pytest

from bot.core.change.readiness import Baseline, explain_outage, list_blocked_listeners, list_serving_listeners
from bot.engine.change.workloads import describe_workload
from bot.probes.units import SocketUnit
from tests.engine.change.service_host import CLIENT, LISTENING, QUEUED, SHOP, build_snapshot


def read(*rows, **options):
    return describe_workload(SHOP, build_snapshot(*rows, **options))


def tcp(local, process="shop[10]"):
    return f"tcp LISTEN 0 128 {local} *:* {process}"


def udp(local, unread=0):
    return f"udp UNCONN {unread} 0 {local} *:* shop[10]"


def unix(path):
    return f"unix LISTEN 0 128 {path} * shop[10]"


OUTAGES = {
    "the same port": ([LISTENING], [LISTENING], None),
    "no port": ([LISTENING], [], "is not listening on :80"),
    "another address": ([tcp("10.0.0.2:80")], [tcp("[::]:80")], None),
    "only loopback": ([LISTENING], [tcp("[::ffff:127.0.0.1]:80")], "is not listening on :80, only on localhost:80"),
    "more than loopback": ([tcp("127.0.0.1%lo:80")], [LISTENING], None),
    "only its metrics": ([LISTENING, tcp("*:9090")], [tcp("*:9090")], "is not listening on :80, only on :9090"),
    "another program has the port": ([LISTENING], [tcp("*:80", "nc[99]")], "is not listening on :80"),
    "another program has stopped": ([LISTENING, tcp("*:25", "exim[99]")], [LISTENING], None),
    "a random port has moved": ([LISTENING, tcp("*:41234")], [LISTENING, tcp("*:38111")], None),
    "a fixed high port": ([LISTENING, tcp("*:50051")], [LISTENING], "is not listening on :50051, only on :80"),
    "a fixed port has moved": ([LISTENING], [tcp("*:38111")], "is not listening on :80, only on :38111"),
    "a random port is now fixed": ([tcp("*:41234")], [LISTENING], "is not listening on :41234, only on :80"),
    "one of two random ports": (
        [tcp("*:41234"), tcp("*:38111")],
        [tcp("*:38111")],
        "is not listening on :41234, only on :38111",
    ),
    "a UDP port": ([udp("*:53")], [tcp("*:53")], "is not listening on UDP :53, only on :53"),
    "the socket of a DNS query": ([LISTENING, udp("*:45000")], [LISTENING], None),
    "a Unix socket": ([unix("/run/shop.sock")], [], "is not listening on /run/shop.sock"),
    "a Unix socket with the pid": ([unix("/run/cgisock.812")], [unix("/run/cgisock.907")], None),
    "a JVM's attach socket": ([LISTENING, unix("/tmp/.java_pid10.tmp")], [LISTENING], None),
    "a reserved port": ([tcp("*:80", "conmon[10]")], [], None),
}


@pytest.mark.parametrize(("before", "after", "outage"), OUTAGES.values(), ids=OUTAGES)
def test_the_earlier_listeners_must_be_back(before, after, outage):
    assert explain_outage(Baseline(listeners=tuple(read(*before).listeners)), read(*after)) == outage


def test_a_socket_unit_listens_for_its_service():
    socket = SocketUnit(name="shop.socket", listens=["[::]:80"], service=SHOP.name, backlog=128, started=5)
    idle = read(tcp("*:80", "systemd[1]"), invocation="", socket_units=[socket])
    assert explain_outage(Baseline(listeners=tuple(read(LISTENING).listeners)), idle) is None


CLOSED = "tcp TIME-WAIT 0 0 10.0.0.1:80 10.0.0.9:40001 -"
UNREAD = "tcp ESTAB 70 0 10.0.0.1:80 10.0.0.9:40001 shop[10]"
SSHD = tcp("*:22", "sshd[5]")
RESOLVED = tcp("*:5355", "systemd-resolve[4]")
LOGINS = [f"tcp ESTAB 0 0 10.0.0.1:22 10.0.0.9:{port} sshd[6]" for port in (40002, 40003)]
CLIENTS = {
    "nobody": ([], [], 0, False),
    "an open connection": ([], [CLIENT], 0, True),
    "a connection in the accept queue": ([], [CLIENT.replace("shop[10]", "-")], 1, False),
    "a request that is not read": ([UNREAD], [UNREAD], 9, False),
    "a connection that has ended": ([], [CLOSED], 0, True),
    "one that had ended before": ([CLOSED], [CLOSED], 0, False),
    "a local client's end": ([], ["tcp TIME-WAIT 0 0 127.0.0.1:40001 127.0.0.1:80 -"], 0, True),
    "a test connection that is closed late": (
        ["tcp CLOSE-WAIT 1 0 [::ffff:127.0.0.1]:80 [::ffff:127.0.0.1]:40001 shop[10]"],
        ["tcp TIME-WAIT 0 0 127.0.0.1:40001 127.0.0.1:80 -"],
        0,
        False,
    ),
    "the same port on another host": ([], ["tcp TIME-WAIT 0 0 10.0.0.1:40001 10.0.0.7:80 -"], 0, False),
    "short connections": ([SSHD], [SSHD], 9, True),
    "short connections, perhaps to another server": ([tcp("*:25", "exim[7]")], [tcp("*:25", "exim[7]")], 9, False),
    "short connections, beside systemd-resolved": ([RESOLVED], [RESOLVED], 9, True),
    "another server on the LLMNR port": ([tcp("*:5355", "exim[7]")], [tcp("*:5355", "exim[7]")], 9, False),
    "one arrival, perhaps a login": ([SSHD], [SSHD], 1, False),
    "two arrivals": ([SSHD], [SSHD], 2, True),
    "logins": ([SSHD], [SSHD, *LOGINS], 2, False),
    "connections that only queue up": ([], [QUEUED], 3, False),
    "a queue that has drained": ([QUEUED], [], 0, True),
}


@pytest.mark.parametrize(("earlier", "later", "opens", "is_serving"), CLIENTS.values(), ids=CLIENTS)
def test_only_its_own_served_clients_count(earlier, later, opens, is_serving):
    states = read(LISTENING, *earlier), read(LISTENING, *later, counters={"PassiveOpens": opens})
    assert bool(list_serving_listeners(*states)) == is_serving


@pytest.mark.parametrize(("last", "is_serving"), [(LISTENING, True), (QUEUED, False)])
def test_a_queue_may_fill_and_drain_after_the_first_reading(last, is_serving):
    assert bool(list_serving_listeners(read(LISTENING), read(QUEUED), read(last))) == is_serving


@pytest.mark.parametrize(
    ("earlier", "later", "is_blocked"),
    [
        ([LISTENING], [LISTENING], False),
        ([LISTENING], [QUEUED], True),
        ([QUEUED, CLOSED], [QUEUED, CLOSED], True),
        ([QUEUED], [QUEUED, CLOSED], False),
        ([QUEUED], [QUEUED, CLIENT], False),
        ([udp("*:53", 900)], [udp("*:53", 1800)], True),
        ([udp("*:53", 1800)], [udp("*:53", 900)], False),
    ],
)
def test_a_busy_listener_is_not_blocked(earlier, later, is_blocked):
    assert bool(list_blocked_listeners([read(*earlier), read(*later)])) == is_blocked
