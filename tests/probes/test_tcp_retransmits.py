"""Hanging connections are found in the kernel's tables, and in the output of old and new versions of `ss`."""

import subprocess
from pathlib import Path

import pytest

from bot.core.visit.file_reads import AWK_LIBRARY
from bot.probes.tcp_retransmits import _PARSE_SOCKETS, GATHER
from tests.shells import EACH_AWK

SS_ROW = "ESTAB 0 90000 192.0.2.7:443 {peer} timer:(on,3.2sec,5) ino:7 sk:1 <->\n\t {more} retrans:1/9 unacked:12\n"
ROWS = {
    "a new ss tells the size": ("192.0.2.9:50000", "ts sack cubic rto:1600 mss:1448 pmtu:9000 rcvmss:536", "9000"),
    "an old one leaves it to be computed": ("192.0.2.9:50000", "ts sack cubic rto:1600 mss:1448", "1500"),
    "without time stamps": ("192.0.2.9:50000", "cubic rto:1600 mss:1460", "1500"),
    "over IPv6": ("[2001:db8::9]:50000", "ts sack cubic rto:1600 mss:1428", "1500"),
    "IPv4 in a socket of IPv6": ("[::ffff:192.0.2.9]:50000", "ts sack cubic rto:1600 mss:1448", "1500"),
    "a connection that was never made": ("192.0.2.9:50000", "cubic rto:1600", "0"),
}


@pytest.mark.parametrize(("peer", "more", "size"), ROWS.values(), ids=ROWS.keys())
def test_full_packet_size_is_derived_from_ss_output(peer: str, more: str, size: str) -> None:
    text = "State Recv-Q Send-Q\n" + SS_ROW.format(peer=peer, more=more)
    argv = ["awk", "-v", "id=1", "-v", "shown=9", _PARSE_SOCKETS]
    row = subprocess.run(argv, input=text, capture_output=True, text=True, check=True).stdout.split()
    assert (row[0], row[5], row[6], row[7], row[9]) == ("row", peer, "5", "9", size)


HEADER = "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode"
ROW_PREFIX = "0: 070200C0:01BB 090200C0:C350"
IDLE_ROW = f"{ROW_PREFIX} 01 00000000:00000000 00:00000000 00000000"
STALLED_ROW = f"{ROW_PREFIX} 01 00000100:00000000 01:00000C80 00000005"
TWO_RETRANSMITS_ROW = f"{ROW_PREFIX} 01 00000100:00000000 01:00000C80 00000002"
CLOSING_ROW = f"{ROW_PREFIX} 04 00000001:00000000 01:00000C80 00000005"
TABLES = {
    "all calm": (([IDLE_ROW, TWO_RETRANSMITS_ROW, CLOSING_ROW], [IDLE_ROW]), 3, "0"),
    "one hangs": (([IDLE_ROW, STALLED_ROW], []), 2, "1"),
    "one of IPv6 hangs": (([IDLE_ROW], [STALLED_ROW]), 2, "1"),
    "the second table is not read where all were in the first": (
        ([IDLE_ROW, IDLE_ROW, CLOSING_ROW], [STALLED_ROW]),
        2,
        "0",
    ),
}


@pytest.mark.parametrize("awk", EACH_AWK)
@pytest.mark.parametrize(("tables", "opened", "waits"), TABLES.values(), ids=TABLES.keys())
def test_connection_awaiting_retransmission_is_detected(
    awk: list[str], tables: tuple[list[str], list[str]], opened: int, waits: str, tmp_path: Path
) -> None:
    for name, rows in zip(("tcp", "tcp6"), tables, strict=True):
        (tmp_path / name).write_text("\n".join([HEADER, *rows]) + "\n")
    program = f"{AWK_LIBRARY}{GATHER.awk}BEGIN {{ print tcp_retransmits_has_stalled(1, {opened}) + 0; exit }}"
    program = program.replace('"/proc/" PID[i] "/net/" name', f'"{tmp_path}/" name')
    assert subprocess.run([*awk, program], capture_output=True, text=True, check=True).stdout.strip() == waits
