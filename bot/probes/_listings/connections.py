"""Lists TCP and UDP sockets with their processes."""

from bot.core.report.counts import Row
from bot.core.visit.probe import ParseError
from bot.core.visit.scripts import read_script
from bot.core.visit.unprivileged import UNPRIVILEGED
from bot.probes._listings.processes import PROCESS_FUNCTIONS
from bot.probes._listings.rows import Parts, define_row_probe
from bot.probes._shared.sockets import EXPECT_SS_HEADER
from bot.probes._shared.text import require_tools

_LISTENING_STATES = ("LISTEN", "UNCONN")
_RANK_BY_STATE = {"LISTEN": -2, "UNCONN": -1, "ESTAB": 1, "TIME-WAIT": 2}
"""The other states, such as SYN-SENT, rank 0, so that thousands of ordinary connections do not hide them."""


def _list_rows(parts: Parts) -> list[Row]:
    rows = map(_describe_socket, parts.get("sockets", ()))
    return sorted(rows, key=lambda row: (_RANK_BY_STATE.get(str(row["state"]), 0), not row["detail"]))


def _describe_socket(line: str) -> Row:
    try:
        protocol, state, received, unsent, local, peer, process = line.split(" ", 6)
        recv_q, send_q = int(received), int(unsent)
    except ValueError:
        raise ParseError(f"expected a socket, got {line[:60]!r}") from None
    is_listening = state in _LISTENING_STATES
    text = f"{protocol} {local}" if is_listening else f"{protocol} {state} {local} → {peer}"
    has_queue = recv_q or (send_q and state != "LISTEN")  # a listener's Send-Q is its backlog
    return {
        "kind": "socket",
        "section": "Listening" if is_listening else "Connections",
        "text": text if process == "-" else f"{text} {process}",
        "detail": f"Recv-Q {recv_q:,}, Send-Q {send_q:,}" if has_queue else "",
        "protocol": protocol,
        "state": state,
        "local": local,
        "peer": peer,
        "recv_q": recv_q,
        "send_q": send_q,
        "process": None if process == "-" else process,
    }


_SCRIPT = read_script(
    __name__, "connections.sh", NAME_OWNERS=EXPECT_SS_HEADER + read_script(__name__, "name_owners.awk")
)
PROBE = define_row_probe("connections", require_tools("ss") + UNPRIVILEGED + PROCESS_FUNCTIONS + _SCRIPT, _list_rows)
