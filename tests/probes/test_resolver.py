"""The resolver probe detects which DNS servers answer, in an isolated network namespace."""

import os
import shlex
import shutil
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

from bot.core.visit.output import parse_output
from bot.core.visit.probe import Unknown
from bot.core.visit.program import compose_program
from bot.probes.resolver import PROBE

UNSHARE_SHELL = ("unshare", "--net", "--pid", "--mount", "--fork", "--kill-child", "--mount-proc", "sh", "-c")
NONCE = "0123456789abcdef0123456789abcdef"
SERVER = """
import pathlib, socket, sys, time
address, mode = sys.argv[1:]
server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
server.bind((address, 53))
while True:
    question, asker = server.recvfrom(512)
    name = question[12:].lower()
    if mode == "late":
        pathlib.Path(__file__).with_name("last-name").write_bytes(name)
        time.sleep(0.15)
    known = name[:1] == b"\\0" or b"corp" in name
    code = {"all": 3, "late": 3, "known": 0 if known else None, "own": 0 if b"corp" in name else 2, "fails": 2}[mode]
    if code is not None:
        server.sendto(question[:2] + bytes([0x81, 0x80 | code]) + question[4:], asker)
"""

pytestmark = pytest.mark.needs("root")


def run_probe(
    tmp_path: Path, conf: str, servers: str = "", path: str = os.environ["PATH"], setup: str = "", **files: str
) -> Any:
    """The facts of a host with this resolv.conf, and these DNS servers as ADDRESS=MODE."""
    program = compose_program([PROBE], nonce=NONCE, window=0.2)
    (tmp_path / "server.py").write_text(SERVER)
    for number, (file_path, text) in enumerate({"/etc/resolv.conf": conf, **files}.items()):
        (tmp_path / f"file{number}").write_text(text)
        assert file_path in program
        program = program.replace(file_path, f"/run/file{number}.resolv.conf")
    setup_script = "mount -t tmpfs none /run; ip link set lo up; ip address add 192.0.2.1/24 dev lo\n" + setup
    setup_script += "".join(f"cp {tmp_path}/file{n} /run/file{n}.resolv.conf\n" for n in range(1 + len(files)))
    for server in servers.split():
        address, mode = server.split("=")
        setup_script += f"{shlex.quote(sys.executable)} {tmp_path}/server.py {address} {mode} &\n"
    setup_script += f"sleep 0.5; PATH={path} exec sh" if servers else "exec sh"
    result = subprocess.run(
        [*UNSHARE_SHELL, setup_script], input=program.encode(), capture_output=True, timeout=60, check=True
    )
    outcome = parse_output(result.stdout, [PROBE], nonce=NONCE, root=True)["resolver"]
    assert not isinstance(outcome, Unknown), outcome
    return outcome[-1]


EXPECTED_BY_MODE = {
    "all": ("answered", 3, False),
    "known": ("cache", None, True),
    "own": ("answered", 2, True),
    "fails": ("answered", 2, False),
}


@pytest.fixture(params=["bash", "nslookup"])
def path(request: pytest.FixtureRequest, tmp_path: Path) -> str:
    """Where the host's programs are: all of them, or those of busybox alone, which has no bash."""
    if request.param == "bash":
        return os.environ["PATH"]
    busybox = shutil.which("busybox")
    if not busybox or "nslookup" not in subprocess.run([busybox], capture_output=True, text=True, check=False).stdout:
        pytest.skip("no nslookup here")
    (tmp_path / "bin").mkdir()
    subprocess.run([busybox, "--install", "-s", str(tmp_path / "bin")], check=True)
    return str(tmp_path / "bin")


@pytest.mark.parametrize("mode", EXPECTED_BY_MODE)
def test_dns_server_state_is_classified_from_its_responses(mode: str, path: str, tmp_path: Path) -> None:
    server = run_probe(tmp_path, "nameserver 127.0.0.9\nsearch corp.example\n", f"127.0.0.9={mode}", path).servers[0]
    assert (server.state, server.rcode, server.own) == EXPECTED_BY_MODE[mode]


def test_a_slow_first_response_is_measured_again_and_a_slow_server_stays_slow(tmp_path: Path) -> None:
    server = run_probe(tmp_path, "nameserver 127.0.0.9\n", "127.0.0.9=late").servers[0]
    assert server.tries > 1 or b"again-" in (tmp_path / "last-name").read_bytes()
    assert server.milliseconds >= 140


@pytest.mark.parametrize("path", ["nslookup"], indirect=True)
def test_the_start_up_of_nslookup_is_not_part_of_the_response_time(path: str, tmp_path: Path) -> None:
    nslookup = Path(path, "nslookup")
    nslookup.unlink()
    nslookup.write_text(f'#!/bin/sh\nsleep 1.5\nexec {shutil.which("busybox")} nslookup "$@"\n')
    nslookup.chmod(0o755)
    server = run_probe(tmp_path, "nameserver 127.0.0.9\n", "127.0.0.9=all", path).servers[0]
    assert server.milliseconds < 1_500


STUB_RESOLVER_CONFIGS = {
    "/run/systemd/resolve/resolv.conf": "nameserver 192.0.2.1\nnameserver 192.0.2.7\n",
    "/run/NetworkManager/no-stub-resolv.conf": "# by NetworkManager\nnameserver 192.0.2.1\nnameserver 192.0.2.7\n",
    "/etc/dnsmasq.conf": (
        "#server=192.0.2.3\nserver=face.de\nserver=192.0.2.1\nserver=192.0.2.7#53\nserver=/corp/192.0.2.9\n"
    ),
    "/etc/unbound/unbound.conf": (
        'forward-zone:\n  name: "."\n  forward-addr: 192.0.2.1\n  forward-addr: 192.0.2.7@53\n'
        "  forward-addr: 192.0.2.8@853#dns.example\n"
    ),
    "/etc/named.conf": "options {\n  // forwarders { 192.0.2.3; };\n  forwarders {\n   192.0.2.1; 192.0.2.7;\n  };\n};",
}


@pytest.mark.parametrize("place", STUB_RESOLVER_CONFIGS)
def test_upstream_servers_of_a_stub_resolver_are_queried(place: str, tmp_path: Path) -> None:
    facts = run_probe(
        tmp_path, "nameserver 127.0.0.53\n", "127.0.0.53=known 192.0.2.1=all", **{place: STUB_RESOLVER_CONFIGS[place]}
    )
    assert [(item.address, item.answered) for item in facts.behind] == [("192.0.2.1", True), ("192.0.2.7", False)]
    assert facts.servers[0].state == "cache"


@pytest.mark.needs("nft")
def test_a_server_to_which_no_query_could_be_sent_is_not_silent(tmp_path: Path) -> None:
    drop = "nft 'table ip filter { chain out { type filter hook output priority 0; ip daddr 127.0.0.53 drop; }; }'\n"
    upstreams = {"/etc/dnsmasq.conf": "server=198.51.100.1\n"}
    facts = run_probe(tmp_path, "nameserver 127.0.0.53\n", setup=drop, **upstreams)
    assert [server.state for server in facts.servers] == ["forbidden"]
    assert [(upstream.answered, upstream.sent) for upstream in facts.behind] == [(False, False)]


CONFIGS_WITHOUT_NAMESERVER = {
    "a list of domains alone": ("search corp.example\n", True),
    "made without a server": ("# Generated by NetworkManager\n", True),
    "no names by design": ("# every name is in /etc/hosts\n", False),
}


@pytest.mark.parametrize(("conf", "meant"), CONFIGS_WITHOUT_NAMESERVER.values(), ids=CONFIGS_WITHOUT_NAMESERVER.keys())
def test_localhost_is_queried_if_dns_is_configured_without_a_nameserver(
    conf: str, meant: bool, path: str, tmp_path: Path
) -> None:
    facts = run_probe(tmp_path, conf, path=path)
    assert facts.unnamed is meant
    assert [(server.address, server.state) for server in facts.servers] == [("127.0.0.1", "refused")] * meant


CONTAINER = """
ip link set lo up; ip link add eth0 up type veth peer name eth1; ip address add 192.0.2.2/24 dev eth0
ip route add default via 192.0.2.1
mount -t tmpfs -o mode=755 none /etc; echo nameserver 127.0.0.9 >/etc/resolv.conf
[ -z "$1" ] || bash -c 'echo >/dev/udp/127.0.0.9/53'
touch /run/ready; exec sleep 60"""


@pytest.mark.parametrize("lookup", ["", "lookup"])
def test_a_container_that_has_sent_udp_is_tested_with_its_own_server(lookup: str) -> None:
    container = f"unshare -nm sh -ec {shlex.quote(CONTAINER)} sh {lookup} >/dev/null 2>&1 &\n"
    setup = f"{container}timeout 20 sh -c 'until [ -e /run/ready ]; do sleep 0.1; done'\n"
    program = compose_program([PROBE], nonce=NONCE, window=0.2)
    host = "mount -t tmpfs none /run; mount --bind /dev/null /etc/resolv.conf\n"
    result = subprocess.run(
        [*UNSHARE_SHELL, f"{host}{setup}exec sh"], input=program.encode(), capture_output=True, timeout=60, check=True
    )
    lines = [line.split(maxsplit=2)[2] for line in result.stdout.decode().splitlines() if line.startswith("container ")]
    expected = ["begin", "conf", "nameserver 127.0.0.9", "---", "asked 127.0.0.9 refused", "end"]
    assert lines == (expected if lookup else [])
