"""On a real kernel, a capture has the headers of one connection and no payload, and ends when nobody waits for it."""

import json
import subprocess
import sys
from collections.abc import Mapping
from typing import Any

import pytest

from bot.core.flow.packet_filter import Leg, build_filter
from bot.core.path.packet import CapturedPacket, read_packet
from bot.core.path.question import Protocol
from bot.core.visit.probe import Reading
from bot.probes.flow_capture import CAPTURE, FlowCaptureFacts, parse

pytestmark = pytest.mark.needs("root")

MARKER = "secret of the application"
PORT = 7001
OTHER_PORT = 7002
CASES = [(protocol, address) for protocol in Protocol for address in ("127.0.0.1", "::1")]
# Starts the captures, talks to the port and to another one, and prints what they found. The last one has no reader.
TRAFFIC = r"""
import json, socket, subprocess, sys, time
commands, cases, marker, ports = json.loads(sys.argv[1])
subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
captures = [subprocess.Popen([sys.executable, *words], stdout=subprocess.PIPE) for words in commands]
while len(open("/proc/net/packet").readlines()) <= len(captures): time.sleep(0.01)
captures[-1].stdout.close()
time.sleep(0.1)  # until each has its filter
card = subprocess.run(["ip", "-d", "link", "show", "lo"], stdout=subprocess.PIPE, check=True).stdout.decode()
for protocol, address in cases:
    family, kind = socket.AF_INET6 if ":" in address else socket.AF_INET, 1 if protocol == "tcp" else 2
    for port in ports:
        listener = socket.socket(family, kind); listener.bind((address, port))
        if protocol == "tcp": listener.listen()
        client = socket.socket(family, kind); client.connect((address, port))
        client.sendall(marker.encode() * 40)
        listener.close()
        last = socket.socket(family, kind); last.connect_ex((address, port))
        if protocol == "udp": last.send(marker.encode() * 40)  # the kernel refuses it, and quotes it
texts = [capture.stdout.read().decode() for capture in captures[:-1]]
captures[-1].wait()
print(json.dumps([texts, card, open("/proc/net/packet").readlines()[1:]]))
"""


def format_filter(protocol: Protocol, address: str, *, rare: bool) -> str:
    code = build_filter(protocol, [Leg(address, address, PORT)], rare=rare)
    return " ".join(str(number) for item in code for number in item)


@pytest.fixture(scope="module")
def captured() -> Mapping[tuple[str, str], FlowCaptureFacts]:
    """What was captured of each connection, after all captures have exited."""
    filters = [[format_filter(*case, rare=rare) for rare in (False, True)] for case in CASES]
    commands = [["-I", "-S", "-c", CAPTURE, "0", "3", "1", "1000", *texts] for texts in (*filters, filters[0])]
    argv = ["unshare", "-n", sys.executable, "-c", TRAFFIC, json.dumps([commands, CASES, MARKER, [PORT, OTHER_PORT]])]
    texts, link_details, remaining_sockets = json.loads(
        subprocess.run(argv, stdout=subprocess.PIPE, check=True, timeout=60).stdout
    )
    assert "promiscuity 0 " in link_details
    assert remaining_sockets == []
    return {case: parse([Reading(f"{text}clock 0")], {}) for case, text in zip(CASES, texts, strict=True)}


@pytest.mark.parametrize("case", CASES, ids=str)
def test_headers_are_captured_and_no_payload(
    case: tuple[Protocol, str], captured: Mapping[tuple[str, str], FlowCaptureFacts]
) -> None:
    protocol, address = case
    legs = [Leg(address, address, PORT)]
    labels = set()
    for captured_headers in captured[case].packets:
        headers: Any = bytes.fromhex(captured_headers.headers)
        assert MARKER.encode()[:4] not in headers
        packet = CapturedPacket(
            captured_headers.at,
            captured_headers.card,
            captured_headers.kind,
            captured_headers.ethertype,
            captured_headers.hardware,
            b"",
            headers,
        )
        packet_kind = read_packet(packet, legs)
        assert packet_kind is not None, "of another connection"
        labels.add(packet_kind.label)
        if packet_kind.label == "data":
            assert len(packet_kind.data) == 40 * len(MARKER)
    assert labels >= ({"SYN", "SYN-ACK", "data", "RST"} if protocol is Protocol.TCP else {"a datagram", "an error"})
