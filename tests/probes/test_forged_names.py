"""The name of a file, process, socket or interface cannot add a row to a probe's output, or make it unknown."""

import shutil
from collections.abc import Sequence

import pytest

from tests.probes.forger import visit
from tests.probes.test_live import SHELLS, pytestmark  # noqa: F401 - skips these tests, too


@pytest.fixture(params=SHELLS.values(), ids=SHELLS.keys())
def shell(request: pytest.FixtureRequest) -> Sequence[str]:
    if not shutil.which(request.param[0]):
        pytest.skip(f"no {request.param[0]} here")
    return request.param


FILES_NAMED_LIKE_SOCKETS = r"""
made["victim"] = victim = start(lambda: None)
def serve():
    held = crowded_listener(8001)
    link = f"socket:[{inode(held[0])}]"
    names = [f"\n/proc/{victim}/fd 3 -> {link}", f"\n/proc/{victim}/fd 3 {link}", f"\n/proc/{victim}/fd:\n3 -> {link}"]
    return held + [open_named(f"/mnt/{name}") for name in names]
def imitate():
    link = os.readlink(f"/proc/{made['server']}/fd/{descriptor_of_listener()}")
    return open_named(f"/mnt/a -> {link}")
def descriptor_of_listener():
    row = subprocess.check_output(["ss", "-Hltnp"], text=True)
    return int(row.partition("fd=")[2].partition(")")[0])
made["server"] = start(serve)
made["imitator"] = start(imitate)
"""


def test_a_file_name_does_not_give_a_listener_to_another_process(shell) -> None:
    seen = visit(FILES_NAMED_LIKE_SOCKETS, ["socket_fds", "acceptors"], shell)
    server = seen.made["server"]
    assert list(seen.facts["socket_fds"].listeners.values()) == [server]
    assert [process.pid for process in seen.facts["socket_fds"].processes] == [server]
    assert [acceptor.pid for acceptor in seen.facts["acceptors"].acceptors] == [server]


DROPPING_DATAGRAMS = r"""
made["victim"] = victim = start(lambda: None)
def receive():
    receiver = socket.socket(type=socket.SOCK_DGRAM)
    receiver.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1)
    receiver.bind(("127.0.0.1", 8002))
    named = open_named(f"/mnt/a\n/proc/{victim}/fd:\n3 -> socket:[{inode(receiver)}]")
    os.dup2(named.fileno(), 0)  # the first one in the listing
    return receiver
def flood(receiver):
    for _ in range(9000):
        receiver.sendto(b"x", ("127.0.0.1", 8002))
        time.sleep(0.01)
made["receiver"] = start(receive, then=flood)
"""


def test_a_file_name_does_not_give_a_udp_socket_to_another_process(shell) -> None:
    seen = visit(DROPPING_DATAGRAMS, ["udp_sockets"], shell)
    assert [one.pid for one in seen.facts["udp_sockets"].sockets] == [seen.made["receiver"]]


ODD_PROGRAMS = r"""
import shutil
for path in ("/mnt/a\nb/a-name-of-more-than-15-bytes", "/mnt/ /proc/1/exe -> /another-name-of-more-than-15"):
    open_named(path).close()
    shutil.copy("/bin/sleep", path)
    subprocess.Popen([path, "90"])
for name in ("a\nLimit ", "b\nMax x", "c\t) S 1\n"):
    start(rename, name)
"""


def test_programs_with_odd_names_and_paths_are_listed(shell) -> None:
    names = {program.name for program in visit(ODD_PROGRAMS, ["programs"], shell).facts["programs"].running}
    assert names >= {"a-name-of-more-than-15-bytes", "another-name-of-more-than-15"}
    assert {name[:7] for name in names} >= {"a Limit", "b Max x"}
    assert any(name.startswith("c") and ") S 1" in name for name in names)
