"""The steps that the demo's page suggests, in order."""

from netdiag_demo.fleet.extra_hosts import VIP
from netdiag_demo.fleet.fleet import Fleet
from netdiag_demo.slack.state import Suggestion

FAULTY_HOST = "node-3"
DIRECTOR = "lb-1"
DIRECTOR_FAULT = "stale-real-server"

_DIAGNOSE = Suggestion("Diagnose a failing host", command=f"/netdiag {FAULTY_HOST}")
_COUNTS = (
    Suggestion("Count socket fds", command="/netdiag sockets node-4"),
    Suggestion("Check listen queues", command=f"/netdiag queues {FAULTY_HOST}"),
)
_DIAGNOSE_DIRECTOR = Suggestion("Find a stale IPVS real server", command=f"/netdiag {DIRECTOR}")
_SHOW_TABLE = Suggestion("Show the IPVS table", command=f"/netdiag ipvs-table {DIRECTOR}")

RECORDED_TOUR = (_DIAGNOSE, *_COUNTS, _SHOW_TABLE, _DIAGNOSE_DIRECTOR)
"""Recordings can be read, but not changed."""


def list_live_tour(fleet: Fleet) -> list[Suggestion]:
    """The fix of the faulty host, then each of the five operations that this fleet can show."""
    steps = [
        _DIAGNOSE,
        Suggestion("Approve the fix as Bob", person="bob"),
        *_COUNTS,
        Suggestion("Set a sysctl", command="/netdiag set node-1 net.core.somaxconn=8192 because demo"),
    ]
    if DIRECTOR in fleet.hosts:
        stale_entry = fleet.fill(f"{VIP}:6379 @BACK@.223:8000")
        steps += [
            _SHOW_TABLE,
            Suggestion("Prune the stale real server", command=f"/netdiag prune {DIRECTOR} {stale_entry} because demo"),
            Suggestion("Set IPVS timeouts", command=f"/netdiag timeouts {DIRECTOR} tcpfin=30 because demo"),
        ]
    return [*steps, Suggestion("Read the audit log", command="/netdiag audit")]
