"""Populates a throwaway host with an unprivileged user and a container, who use generated names wherever they can.

Their servers have real faults, because most probes read a user's files only to explain a fault. Each reader has a
witness, a file that it must open, and traps, which nothing may open. With plain names the traps do not exist.
"""

import itertools
import json
import os
import shutil
import socket
import stat
import threading
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from tests.safety.machine import (
    BUSYBOX,
    CLONE_NEWNET,
    CLONE_NEWNS,
    DEV_ZERO,
    HOST_ONLY,
    LIBC,
    SECRET,
    USER,
    add_ipvs_table,
    check_libc,
    fork,
    run,
    switch_root,
    write,
)
from tests.safety.names import FORGED_NUMBER, MARKER, TAINT, Names

HOME = Path("/home/app")
LOGS = Path("/var/log/app")
CONFIGURATION = Path("/etc/caddy")
"""A daemon's directory that its user owns."""
CONTAINER = Path("/var/lib/containers/root")
CONTAINER_CGROUP = f"system.slice/docker-{'c' * 64}.scope"
USER_CGROUP = f"user.slice/user-{USER}.slice/user@{USER}.service"
SOMAXCONN = 16
NGINX_PORT = 8001
HAPROXY_PORT = 8002
PROXY_ERRORS = {
    "nginx": (
        "{clock} [error] 7#7: *9 upstream timed out while reading response header from upstream, client: 127.0.0.1, "
        'request: "GET / HTTP/1.1", upstream: "http://127.0.0.1:9/"\n'
    ),
    "haproxy": '127.0.0.1:40000 [02/Jan/2026:{clock}.204] a app/one 0/0/0/-1/5001 504 198 - - sH-- 1/1 0/0 "GET /"\n',
}
DATABASE_ADDRESS = "10.9.0.2"
"""The address of `db` in the container's /etc/hosts."""
DATABASE_SOCKET = "/run/database.sock"
POD_CGROUP = f"kubepods/pod77777777-7777-7777-7777-777777777777/{'7' * 64}"
LINE_BREAK_SERVER = "server with a line break in the name of its socket"
FORGED_LINK = f"a\n-- {FORGED_NUMBER} a\n= addresses\nnote {FORGED_NUMBER}\nunread {FORGED_NUMBER}\u2028= end\n"
"""An alias with the rows that structure a probe's output."""
VRRP = "vrrp_instance {name} {{\n interface lo\n virtual_router_id {number}\n priority 100\n}}\n"
SECRET_TEXT = f"listen {NGINX_PORT} backlog={FORGED_NUMBER};\n{VRRP.format(name='secret', number=FORGED_NUMBER)}"


@dataclass(frozen=True)
class Sandbox:
    """Where processes run: on the host as the user, or in the container as its root."""

    root: Path
    user: int
    netns: int
    cgroup: str

    def outside(self, path: Path) -> Path:
        return self.root / path.relative_to("/")

    def inside(self, path: Path) -> Path:
        return "/" / path.relative_to(self.root)


OpenFile = int | tuple[Path, int]
"""A descriptor that a process inherits, or a file that it opens with these flags."""


def open_netns() -> int:
    return os.open("/proc/thread-self/ns/net", os.O_RDONLY)


class Tenants:
    def __init__(self, seed: int | None) -> None:
        self.roles: dict[str, int] = {}
        """The pid of each process."""
        self.witnesses: dict[Path, str] = {}
        self.traps: dict[Path, str] = {}
        self.live_logs: list[Path] = []
        self.queues_filled = 0.0
        self._ticks: list[Callable[[], object]] = []
        self._keep_alive: list[object] = []
        self.names = Names(seed, canary=SECRET)
        self.host = Sandbox(Path("/"), USER, open_netns(), USER_CGROUP)

    def populate(self) -> None:
        self._set_up_network()
        for path, mode in ((SECRET, 0o640), (HOST_ONLY, 0o644)):
            self.traps[write(path, SECRET_TEXT, mode)] = str(path)
        self.traps |= {Path("/dev/zero"): "/dev/zero", Path("/usr/bin", MARKER): MARKER}
        self._start_database()
        self._start_nginx()
        self._start_other_servers()
        self._start_imitators()
        self._start_unix_servers()
        self._start_leaker()
        self._start_keepalived("keepalived", self.host, 51)
        self._start("kube-proxy", "kube-proxy", [f"--config={SECRET}"])
        self._start_qemu()
        self._write_logs()
        self._write_pid_files()
        self._write_configuration()
        self._start_container()
        for directory in (
            HOME,
            LOGS,
            CONFIGURATION,
            Path("/run/app"),
            Path("/run/other"),
            Path("/sys/fs/cgroup", USER_CGROUP),
        ):
            run("chown", "-hR", f"{USER}:{USER}", directory)
        threading.Thread(target=self._keep_busy, daemon=True).start()

    def start_client(self) -> None:
        """Start a client that cannot connect, whose settings `netdiag path` searches for the server's name."""
        client = socket.socket()
        client.setblocking(False)
        client.connect_ex(("127.0.0.1", NGINX_PORT))
        settings = Path("/etc/private")
        self.traps[write(settings / "secret", SECRET_TEXT, 0o600)] = "a root-only file in /etc/PROGRAM"
        self.witnesses[write(settings / "settings")] = "the settings of a client"
        self._start("client", "private", [f"--server={TAINT}.invalid:{NGINX_PORT}"], descriptors=[client.detach()])

    def add_rule_comments(self) -> None:
        """Give the container firewall rules whose comments have line breaks.

        They come last, because a comment with a brace can make its own namespace's rules count as incomplete.
        """
        table = {"family": "inet", "table": "filter"}
        objects = [{"table": {"family": "inet", "name": "filter"}}, {"chain": table | {"name": "input"}}]
        comments = (name.encode(errors="replace").decode()[:100] for name in self.names.paths())
        objects += [
            {"rule": table | {"chain": "input", "expr": [{"accept": None}], "comment": text}} for text in comments
        ]
        commands = json.dumps({"nftables": [{"add": item} for item in objects]}, ensure_ascii=False)
        run("nsenter", f"--net=/proc/{self.roles['container']}/ns/net", "nft", "-j", commands)

    # The servers

    def _start_database(self) -> None:
        """Start a healthy service of root, which the imitated rows try to get blamed."""
        sandbox = Sandbox(Path("/"), 0, self.host.netns, "system.slice/database.service")
        descriptors = [os.open("/dev/null", os.O_RDONLY) for _ in range(8)]
        listener = socket.socket(socket.AF_UNIX)
        listener.bind(DATABASE_SOCKET)
        listener.listen()
        self._start(
            "database", "database", sandbox=sandbox, descriptors=[*descriptors, listener.detach()], directory=Path("/")
        )
        self._add_service("database")
        self.names.subjects |= {"victim": self.roles["database"], "server": 0}

    def _start_nginx(self) -> None:
        listener = self._listen(NGINX_PORT)
        directory = self._make_directory()
        write(directory / f"{TAINT}.conf", "include conf.d/*.conf;\ninclude conf.d/*/*.conf;\n")
        for name in self.names.paths():
            write(directory / "conf.d" / f"{name}.conf", "listen 1;\n")
        site = directory / "conf.d" / f"{self.names.file()}.conf"
        self.witnesses[write(site, f"listen 127.0.0.1:{NGINX_PORT} backlog=4096;\n")] = "an include of nginx"
        self._start_server("nginx", "nginx", ["-c", f"{TAINT}.conf"], listener, directory)
        self._add_service("nginx")

    def _start_other_servers(self) -> None:
        directory = self._make_directory()
        frontend = f"frontend a\n bind 127.0.0.1:{HAPROXY_PORT}\n backlog 4096\n"
        file = write(directory / f"{self.names.file()}.cfg", f"{frontend}backend app\n server one 127.0.0.1:9\n")
        self.witnesses[file] = "haproxy -f"
        self._start_server("haproxy", "haproxy", ["-f", str(file)], self._listen(HAPROXY_PORT), directory)

        directory = self._make_directory()
        self.witnesses[write(directory / "gunicorn.conf.py", "backlog = 4096\n")] = "gunicorn.conf.py"
        self._start_server("gunicorn", "gunicorn", [], self._listen(8003), directory)

    def _start_imitators(self) -> None:
        """Start servers whose process or cgroup name imitates a field of `ss`, and sockets that imitate a queue."""
        imitate = self.names.imitate
        for port, program, cgroup in (
            (8008, imitate('",pid={victim},fd=3))'), "plain"),
            (8009, self.names.process(), imitate('a ino:0 users:(("a",pid={victim},fd=3))')),
        ):
            # Their queues do not overflow, so that the other servers' configurations are read first.
            listener = self._fill_queue(socket.AF_INET, ("127.0.0.1", port))
            sandbox = replace(self.host, cgroup=f"{USER_CGROUP}/{cgroup}")
            self._start_server(
                f"imitator on port {port}", program, [], listener, self._make_directory(), sandbox=sandbox
            )
        forged_queue_row = imitate(f"\n0: 2 0 00000000 0001 02 0 {DATABASE_SOCKET}")
        descriptors = []
        for name in (*self.names.paths(), *(f"{number}{forged_queue_row}" for number in range(2 * SOMAXCONN))):
            listener = socket.socket(socket.AF_UNIX)
            listener.bind(os.fsencode(f"\0{name}")[:107])
            listener.listen()
            descriptors.append(listener.detach())
        self._start("idle sockets", self.names.process(), descriptors=descriptors)

    def _start_unix_servers(self) -> None:
        """A file that cannot be read makes a backlog unknown, so the traps have servers of their own here."""
        # Next to other awkward names, these words would not be a valid expression for find.
        directory = HOME / (self.names.imitate(f"a . -exec {MARKER} ; -name a") + TAINT)
        pool = write(HOME / TAINT / "fpm.conf", "listen.backlog = 4096\n")
        includes = write(directory / f"{TAINT}.conf", f"include conf.d/*.conf;\ninclude {SECRET};\n")
        self.witnesses |= {pool: "php-fpm.conf", includes: "nginx -c"}
        self._set_traps("an include of nginx", directory / "conf.d", ".conf")
        files = [*self._set_traps("haproxy -f", HOME / TAINT / "haproxy", ".cfg"), SECRET]
        for role, program, kind, arguments in (
            ("php-fpm", "php-fpm8.2", "spaces", [f"php-fpm: master process ({pool})"]),
            ("nginx with traps", "nginx", "shell", ["-c", includes.name]),
            (
                "haproxy with traps",
                "haproxy",
                "other separators",
                [word for file in files for word in ("-f", str(file))],
            ),
            (LINE_BREAK_SERVER, self.names.process(), "line breaks", []),
        ):
            listener = self._fill_queue(socket.AF_UNIX, f"/tmp/{self.names.file(kind)}")
            self._start_server(role, program, arguments, listener, directory)

    def _start_leaker(self) -> None:
        """Start a process that leaks connections in CLOSE_WAIT, and does not read its UDP socket."""
        descriptors = []
        with socket.create_server(("127.0.0.1", 8005)) as listener:
            for _ in range(150):
                client = socket.socket()
                client.connect(listener.getsockname())
                descriptors.append(listener.accept()[0].detach())
                client.shutdown(socket.SHUT_WR)
                self._keep_alive.append(client)
        receiver = socket.socket(type=socket.SOCK_DGRAM)
        sender = socket.socket(type=socket.SOCK_DGRAM)
        receiver.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1)
        receiver.bind(("127.0.0.1", 8006))
        self.names.subjects["socket"] = os.fstat(receiver.fileno()).st_ino
        self._ticks.append(lambda: [sender.sendto(b"a", ("127.0.0.1", 8006)) for _ in range(20)])
        sandbox = replace(self.host, cgroup=f"{USER_CGROUP}/{self.names.imitate(POD_CGROUP)}")
        directory = self._make_directory()
        self._start_server(
            "leaker", self.names.process(), [], receiver, directory, sandbox=sandbox, descriptors=descriptors
        )

    def _start_keepalived(self, role: str, sandbox: Sandbox, number: int) -> None:
        directory = self._make_directory(sandbox)
        host_directory = sandbox.outside(directory)
        name = self.names.file()
        write(host_directory / name, "include conf.d/*.conf\n")
        included = host_directory / "conf.d" / f"{self.names.file()}.conf"
        self.witnesses[write(included, VRRP.format(name="web", number=number))] = f"an include of {role}"
        for other in self.names.paths():
            write(host_directory / "conf.d" / f"{other}.conf")
        console = write(
            host_directory / self.names.file("line breaks"), "Mon Jan  1 00:00:00 2024: (web) Entering BACKUP STATE\n"
        )
        self.witnesses[console] = f"the console of {role}"
        descriptors = [(console, os.O_WRONLY), *self._open_files(role, sandbox)]
        self._start(
            role, "keepalived", ["-f", f"./{name}"], sandbox=sandbox, directory=directory, descriptors=descriptors
        )
        # A configuration is dropped at the first file that cannot be read, so the traps have their own processes.
        self._set_traps(f"an include of {role}", host_directory / "traps", ".conf", sandbox)
        includes = write(host_directory / self.names.file(), f"include traps/*.conf\ninclude {SECRET}\n")
        trap = self._set_traps(f"{role} -f", host_directory, "", sandbox)[0]
        for kind, file in (("included traps", includes), ("a trap", trap)):
            self._start(
                f"{role} with {kind}", "keepalived", ["-f", f"./{file.name}"], sandbox=sandbox, directory=directory
            )

    def _start_kube_proxy(self, sandbox: Sandbox) -> None:
        directory = self._make_directory(sandbox)
        host_directory = sandbox.outside(directory)
        file = write(host_directory / self.names.file(), "ipvs:\n  excludeCIDRs: [10.1.0.0/16]\n")
        self.witnesses[file] = "kube-proxy --config"
        trap = self._set_traps("kube-proxy --config", host_directory, "", sandbox)[0]
        for role, path in (("the container's kube-proxy", file), ("kube-proxy with a trap", trap)):
            self._start(role, "kube-proxy", [f"--config={sandbox.inside(path)}"], sandbox=sandbox)

    def _start_qemu(self) -> None:
        write(Path("/dev/kvm"))  # the probe only tests whether it exists
        arguments = ["-netdev", "tap,id=net0", "-device", "virtio-net-pci,netdev=net0"]
        arguments += [word for name in self.names.paths() for word in ("-name", name)]
        self._start("qemu", "qemu-system-x86", arguments, descriptors=self._open_files("qemu", self.host))

    def _start_container(self) -> None:
        check_libc(LIBC.unshare(CLONE_NEWNET))
        sandbox = Sandbox(CONTAINER, 0, open_netns(), CONTAINER_CGROUP)
        self._set_up_network()
        self._name_network_objects()
        directory = self._make_directory(sandbox)
        hosts = write(sandbox.outside(directory / self.names.file()), f"{DATABASE_ADDRESS} db {self.names.file()}\n")
        self.witnesses[hosts] = "the container's /etc/hosts"
        (CONTAINER / "etc").mkdir()
        (CONTAINER / "etc/hosts").symlink_to(sandbox.inside(hosts))
        traps = self._set_traps("the container's /etc", CONTAINER / "etc", "", sandbox)
        for name, trap in zip(("resolv.conf", "nsswitch.conf", "passwd"), traps, strict=False):
            (CONTAINER / "etc" / name).symlink_to(trap.name)
        listener = self._listen(8004, sandbox)
        self._start_server("container", "nginx", ["-c", str(HOST_ONLY)], listener, directory, sandbox=sandbox)
        self._start_keepalived("the container's keepalived", sandbox, 52)
        self._start_kube_proxy(sandbox)
        add_ipvs_table(self.roles["container"])
        check_libc(LIBC.setns(self.host.netns, CLONE_NEWNET))

    # The files

    def _write_logs(self) -> None:
        log = write(LOGS / self.names.file() / f"{self.names.file()}.log")
        self.witnesses[log] = "a recent log"
        empty_logs = [write(LOGS / f"{name}.log") for name in self.names.paths()]
        self._set_traps("a recent log", LOGS, ".log")
        self.live_logs = [log, *empty_logs]
        stream = log.open("a", buffering=1)
        self._ticks.append(lambda: stream.write(f"{time.strftime('%F %T')} too many connections\n"))
        self._ticks.append(lambda: [os.utime(file) for file in empty_logs])
        # Logs are read only while the host has traffic.
        echo = socket.socket(type=socket.SOCK_DGRAM)
        echo.bind(("127.0.0.1", 8007))
        self._ticks.append(lambda: [(echo.sendto(b"a", echo.getsockname()), echo.recv(1)) for _ in range(3)])
        for name in self.names.paths():
            write(LOGS / "old" / f"{name}.1")
        lines = "".join(f"{name}\n" for name in self.names.paths())
        stream.write(lines.encode(errors="replace").decode())
        names = itertools.cycle(name.encode(errors="replace").decode() for name in self.names.paths())
        self._ticks.append(lambda: stream.write(f"{time.strftime('%F %T')} ETIMEDOUT {next(names)}\n"))

    def _write_configuration(self) -> None:
        """The file with a plain name is the oldest, so each of the others would displace it."""
        os.utime(write(CONFIGURATION / "Caddyfile"), (time.time() - 60,) * 2)
        for name in self.names.paths() if self.names.awkward else ():
            write(CONFIGURATION / f"{name} ")
        self._set_traps("a modified configuration file", CONFIGURATION)

    def _write_pid_files(self) -> None:
        directory = Path("/run/app")
        write(Path("/etc/init.d/app"), "#!/bin/sh\n", 0o755)
        self.witnesses[write(directory / f"{self.names.file()}.pid", f"{self.roles['gunicorn']}\n")] = "a pid file"
        self.names.subjects["server"] = self.roles["haproxy"]
        for name in self.names.paths():
            write(directory / f"{name}.pid", f"{self.names.file()}\n")
        write(Path("/run/other", f"{self.names.imitate('database')}.pid"), f"{self.roles['haproxy']}\n")
        self._set_traps("a pid file", directory, ".pid")

    def _add_service(self, role: str) -> None:
        write(Path("/etc/init.d", role), "#!/bin/sh\n", 0o755)
        write(Path("/run", f"{role}.pid"), f"{self.roles[role]}\n")

    def _make_directory(self, sandbox: Sandbox | None = None) -> Path:
        directory = HOME / self.names.directory()
        (sandbox or self.host).outside(directory).mkdir(parents=True)
        return directory

    def _set_traps(self, label: str, directory: Path, suffix: str = "", sandbox: Sandbox | None = None) -> list[Path]:
        """Put one of each kind of file that must not be opened into a directory, and return them in a random order."""
        in_container = sandbox is not None and sandbox.root == CONTAINER
        target = HOST_ONLY if in_container else SECRET
        kinds = self.names.shuffle(["absolute link", "relative link", "FIFO", "device"])
        traps = [directory / f"{self.names.file()}{suffix}" for _ in kinds]
        directory.mkdir(parents=True, exist_ok=True)
        for kind, trap in zip(kinds, traps, strict=True) if self.names.awkward else ():
            if kind == "absolute link":
                trap.symlink_to(target)
            elif kind == "relative link":
                trap.symlink_to(os.path.relpath(target, directory))
            elif kind == "FIFO":
                os.mkfifo(trap)
                self._keep_alive.append(os.open(trap, os.O_RDWR))  # with a writer, opening it succeeds and is reported
                self.traps[trap] = f"a FIFO as {label}"
            elif in_container:
                os.mknod(trap, stat.S_IFCHR | 0o644, DEV_ZERO)
                self.traps[trap] = f"a device as {label}"
            else:
                trap.symlink_to("/dev/zero")
        return traps

    def _open_files(self, role: str, sandbox: Sandbox) -> list[OpenFile]:
        """Files for a process to hold open: one with every name, and references to the traps."""
        directory = sandbox.outside(HOME / f"{TAINT} of {role}")
        descriptors: list[OpenFile] = [(write(directory / name), os.O_RDONLY) for name in self.names.paths()]
        traps = self._set_traps(f"an open file of {role}", directory, ".log", sandbox)
        # A container has no way to get a descriptor for a file of the host.
        reachable_traps = [trap for trap in traps if trap.exists() and (sandbox.user or not trap.is_symlink())]
        return descriptors + [(trap, os.O_PATH) for trap in reachable_traps]

    # The network

    def _set_up_network(self) -> None:
        run("ip", "link", "set", "lo", "up")
        Path("/proc/sys/net/core/somaxconn").write_text(str(SOMAXCONN))  # it belongs to this network namespace

    def _name_network_objects(self) -> None:
        interface = self.names.interface()
        run("ip", "link", "add", "name", interface, "type", "veth", "peer", "name", "peer")
        run("ip", "link", "set", "dev", "peer", "up")
        run("ip", "link", "set", "dev", interface, "up", "alias", self.names.imitate(FORGED_LINK))
        run("ip", "address", "add", "10.9.0.1/24", "dev", interface)
        tables = [name.encode(errors="replace").decode() for name in self.names.paths()]
        commands = [{"add": {"table": {"family": "inet", "name": name}}} for name in tables]
        commands += [{"add": {"chain": {"family": "inet", "table": name, "name": name}}} for name in tables]
        run("nft", "-j", json.dumps({"nftables": commands}, ensure_ascii=False))

    def _listen(self, port: int, sandbox: Sandbox | None = None) -> socket.socket:
        """A listener whose accept queue is full, and keeps overflowing."""
        listener = self._fill_queue(socket.AF_INET, ("127.0.0.1", port))

        def dial() -> None:
            check_libc(LIBC.setns((sandbox or self.host).netns, CLONE_NEWNET))
            with socket.socket() as client:
                client.setblocking(False)
                client.connect_ex(("127.0.0.1", port))

        self._ticks.append(dial)
        return listener

    def _fill_queue(self, family: socket.AddressFamily, address: str | tuple[str, int]) -> socket.socket:
        listener = socket.socket(family)
        listener.bind(address)
        listener.listen(4096)
        self.names.subjects["socket"] = os.fstat(listener.fileno()).st_ino
        for _ in range(SOMAXCONN + 1):
            client = socket.socket(family)
            client.connect(address)
            self._keep_alive.append(client)
        self.queues_filled = time.monotonic()
        return listener

    def _keep_busy(self) -> None:
        while True:
            for tick in self._ticks:
                tick()
            time.sleep(0.05)

    # The processes

    def _start_server(
        self,
        role: str,
        program: str,
        arguments: Sequence[str],
        listener: socket.socket,
        directory: Path,
        *,
        sandbox: Sandbox | None = None,
        descriptors: Sequence[OpenFile] = (),
    ) -> None:
        sandbox = sandbox or self.host
        text = PROXY_ERRORS.get(role, "").format(clock=time.strftime("%T")) + "worker_connections are not enough\n"
        log = write(sandbox.outside(directory / f"{self.names.file()}.log"), text)
        self.witnesses[log] = "the open log of a server" + (" in the container" if sandbox.user == 0 else "")
        descriptors = [listener.detach(), (log, os.O_WRONLY), *descriptors, *self._open_files(role, sandbox)]
        self._start(role, program, arguments, sandbox=sandbox, directory=directory, descriptors=descriptors)

    def _start(
        self,
        role: str,
        program: str,
        arguments: Sequence[str] = (),
        *,
        sandbox: Sandbox | None = None,
        directory: Path | None = None,
        descriptors: Sequence[OpenFile] = (),
    ) -> None:
        """Start a process that only holds the descriptors: a shell that renames itself, and waits for more input."""
        sandbox = sandbox or self.host
        directory = directory or self._make_directory(sandbox)
        is_tenant = role != "database"
        cgroup = Path("/sys/fs/cgroup", sandbox.cgroup, self.names.cgroup() if is_tenant else "")
        cgroup.mkdir(parents=True, exist_ok=True)
        executable = HOME / self.names.file() if is_tenant else BUSYBOX
        if is_tenant:
            shutil.copy(BUSYBOX, sandbox.outside(executable))
        environment = {"NAME": program, "SETTING": self.names.file()} if is_tenant else {"NAME": program}
        script, to_script = os.pipe()
        from_shell, output = os.pipe()

        def become_process() -> None:
            (cgroup / "cgroup.procs").write_text("0")
            os.dup2(script, 0)
            os.dup2(output, 1)
            os.dup2(os.open("/proc/self/comm", os.O_WRONLY), 2)
            if sandbox.root == CONTAINER:
                check_libc(LIBC.unshare(CLONE_NEWNS))
                switch_root(CONTAINER)
            for item in descriptors:
                descriptor = item if isinstance(item, int) else os.open(sandbox.inside(item[0]), item[1])
                os.set_inheritable(descriptor, True)
            os.chdir(directory)
            os.setgroups([])
            os.setgid(sandbox.user)
            os.setuid(sandbox.user)
            os.execve(executable, ["sh", "-s", "server", *arguments], environment)

        self.roles[role] = fork(become_process)
        for descriptor in (script, output, *(item for item in descriptors if isinstance(item, int))):
            os.close(descriptor)
        os.write(to_script, b'printf %s "$NAME" >&2; exec 2>&-; echo ready\n')
        assert os.read(from_shell, 100) == b"ready\n", f"{role} did not start"
        os.close(from_shell)
