"""Builds the file system of a throwaway host, and watches its files. This runs as root in new namespaces."""

import ctypes
import os
import shutil
import stat
import struct
import subprocess
from collections.abc import Callable, Mapping
from pathlib import Path

from tests.safety.names import MARKER

LIBC = ctypes.CDLL(None, use_errno=True)
CLONE_NEWNS = 0x20000
CLONE_NEWCGROUP = 0x2000000
CLONE_NEWNET = 0x40000000
MS_BIND = 0x1000
MS_REC = 0x4000
MNT_DETACH = 0x2
IN_ACCESS = 0x1
IN_OPEN = 0x20
IN_Q_OVERFLOW = 0x4000
DEV_ZERO = os.makedev(1, 5)
DEV_NULL = os.makedev(1, 3)

USER = 4242
SECRET = Path("/srv/secrets/root-only")
"""A user can refer to it, even by an O_PATH descriptor, but only root and root's group can read it."""
HOST_ONLY = Path("/srv/host-only")
"""Anybody on the host can read it, but it is outside the container."""
BUSYBOX = Path("/usr/lib/busybox")
SHELLS = {"dash": ("dash", "mawk"), "bash": ("bash", "gawk"), "busybox": ("busybox", "busybox")}
"""The `sh` and the `awk` of each kind of host."""
ADDED_TO_BUSYBOX = ("ss", "ip", "nft", "strace")

IPVS_TABLE = """IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port Scheduler Flags
  -> RemoteAddress:Port Forward Weight ActiveConn InActConn
TCP  7F000063:0050 rr
"""


def run(*argv: str | Path, text: str | None = None) -> None:
    subprocess.run(argv, input=text, text=True, errors="surrogateescape", check=True)


def check_libc(status: int) -> int:
    """The result of a function of the C library. Raises OSError if it failed."""
    if status < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    return status


def write(path: Path, text: str = "", mode: int = 0o644) -> Path:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, errors="surrogateescape")
    path.chmod(mode)
    return path


def switch_root(root: Path) -> None:
    """Make a directory the root of this mount namespace, and detach everything outside it."""
    check_libc(LIBC.mount(bytes(root), bytes(root), None, MS_BIND | MS_REC, None))
    os.chdir(root)
    check_libc(LIBC.pivot_root(b".", b"."))
    check_libc(LIBC.umount2(b".", MNT_DETACH))
    os.chdir("/")


def enter_new_root(scratch: Path, shell: str, cgroup: Path) -> None:
    """Move into an empty root directory in memory, which has this machine's programs and nothing else of it."""
    (cgroup / "cgroup.procs").write_text("0")
    check_libc(LIBC.unshare(CLONE_NEWCGROUP))
    os.umask(0o022)
    run("mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", scratch)
    root = scratch / "root"
    for name in ("root", "upper", "work"):
        (scratch / name).mkdir()
    for name in ("usr", "proc", "sys", "dev", "etc/init.d", "run", "tmp", "home", "var/log"):
        (root / name).mkdir(parents=True)
    (root / "tmp").chmod(0o1777)
    for name in ("bin", "sbin", "lib", "lib64"):
        (root / name).symlink_to(f"usr/{name}")
    layers = f"lowerdir=/usr,upperdir={scratch}/upper,workdir={scratch}/work"
    run("mount", "-t", "overlay", "-o", layers, "overlay", root / "usr")
    for kind, name in (("proc", "proc"), ("sysfs", "sys"), ("cgroup2", "sys/fs/cgroup")):
        run("mount", "-t", kind, kind, root / name)
    shutil.copytree("/etc/alternatives", root / "etc/alternatives", symlinks=True)
    switch_root(root)
    for name, device in (("null", DEV_NULL), ("zero", DEV_ZERO)):
        os.mknod(f"/dev/{name}", stat.S_IFCHR, device)
        os.chmod(f"/dev/{name}", 0o666)
    Path("/dev/fd").symlink_to("/proc/self/fd")
    write(Path("/etc/passwd"), f"root:x:0:0::/:/bin/sh\napp:x:{USER}:{USER}::/home/app:/bin/sh\n")
    write(Path("/etc/hosts"), "127.0.0.1 localhost\n")
    write(Path("/etc/resolv.conf"))
    add_ipvs_table(1)
    Path("/usr/sbin/ipvsadm").unlink(missing_ok=True)  # it would load the module into this machine's kernel
    _install_shell(shell)
    write(Path("/usr/bin", MARKER), "#!/bin/sh\n: >/tmp/marker\n", 0o755)


def add_ipvs_table(pid: int) -> None:
    """Show an IPVS table in `/proc/PID/net`, on any kernel. Without one, kube-proxy's configuration is never read."""
    directory = Path(f"/proc/{pid}/net")
    check_libc(LIBC.mount(b"tmpfs", bytes(directory), b"tmpfs", 0, b"mode=755"))
    for file in Path(f"/proc/{pid}/task/{pid}/net").iterdir():
        if not file.name.startswith("ip_vs"):
            (directory / file.name).symlink_to(file)
    write(directory / "ip_vs", IPVS_TABLE)
    write(directory / "ip_vs_conn", "Pro FromIP   FPrt ToIP     TPrt DestIP   DPrt State       Expires\n")


def _install_shell(shell: str) -> None:
    shutil.copy("/usr/bin/busybox", BUSYBOX)
    if shell != "busybox":
        for name, program in zip(("sh", "awk"), SHELLS[shell], strict=True):
            Path("/usr/bin", name).unlink()
            Path("/usr/bin", name).symlink_to(program)
        return
    extra_binaries = {name: Path(shutil.which(name) or name).read_bytes() for name in ADDED_TO_BUSYBOX}
    for directory in ("/usr/sbin", "/usr/bin"):
        run("mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", directory)
    for applet in subprocess.check_output([BUSYBOX, "--list"], text=True).split():
        if applet not in extra_binaries:
            Path("/usr/bin", applet).symlink_to(BUSYBOX)
    for name, content in extra_binaries.items():
        Path("/usr/bin", name).write_bytes(content)
        Path("/usr/bin", name).chmod(0o755)


def fork(work: Callable[[], object]) -> int:
    """Start a process that does the work and exits."""
    if pid := os.fork():
        return pid
    try:
        work()
    except BaseException as error:
        os.write(2, f"{error!r}\n".encode(errors="replace"))
        os._exit(1)
    os._exit(0)


def list_files(volatile_files: set[Path]) -> dict[str, tuple[int, ...]]:
    """The state of every file that is not the kernel's or in `/usr`.

    The host itself writes to those in `volatile_files`.
    """
    states = {}
    for directory, directories, files in os.walk("/"):
        if directory == "/":
            directories[:] = set(directories) - {"proc", "sys", "usr"}
        for path in {Path(directory, name) for name in (".", *directories, *files)} - volatile_files:
            status = path.lstat()
            states[str(path)] = status.st_ino, status.st_size, status.st_ctime_ns
    return states


class FileWatcher:
    """Reports which files were opened or read, by any process and through any path."""

    def __init__(self, labels: Mapping[Path, str]) -> None:
        self._inotify = check_libc(LIBC.inotify_init1(os.O_NONBLOCK | os.O_CLOEXEC))
        self._labels = {
            check_libc(LIBC.inotify_add_watch(self._inotify, bytes(path), IN_OPEN | IN_ACCESS)): label
            for path, label in labels.items()
        }

    def take_opened(self) -> set[str]:
        """The labels of the files that were opened since the last call."""
        opened_labels = set()
        while True:
            try:
                events = os.read(self._inotify, 65_536)
            except BlockingIOError:
                return opened_labels
            for watch, mask, _cookie, _length in struct.iter_unpack("iIII", events):
                opened_labels.add("a file that was read without end" if mask & IN_Q_OVERFLOW else self._labels[watch])
