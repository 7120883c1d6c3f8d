"""`boot.py PLACE FIRST_ID IDS` boots PLACE/root with systemd, in a user namespace and all the other namespaces.

systemd-nspawn hides parts of /proc, and the kernel then refuses to mount a new /proc for a nested container.
"""

import ctypes
import os
import signal
import sys
from pathlib import Path

CLONE_NEWUSER = 0x10000000
OTHER_NAMESPACE_FLAGS = (
    0x20000 | 0x2000000 | 0x4000000 | 0x8000000 | 0x20000000 | 0x40000000
)  # mount, cgroup, UTS, IPC, PID, net
PR_SET_DUMPABLE = 4
REBOOT_STATUS = 133

# The engines mount overlays, which cannot be stacked on the root's overlay, so their data is mounted from outside it.
INIT_SCRIPT = """
cd "$1"; mount --rbind root root; cd root
mount -t proc proc proc; mount -t sysfs sysfs sys; mount -t cgroup2 cgroup2 sys/fs/cgroup
mount -t tmpfs -o mode=755 tmpfs dev; mkdir -p dev/pts dev/net old
for name in null zero full random urandom tty; do touch dev/$name; mount --bind /dev/$name dev/$name; done
touch dev/net/tun; mount --bind ../tun dev/net/tun
mount -t devpts -o newinstance,ptmxmode=666,gid=5 devpts dev/pts; ln -s pts/ptmx dev/ptmx
for path in var/lib/docker var/lib/containerd var/lib/containers home; do
    mkdir -p $path ../data/$path; mount --bind ../data/$path $path
done
pivot_root . old; cd /; umount -l /old; mount --make-rshared /
exec env -i container=other /lib/systemd/systemd
"""

LIBC = ctypes.CDLL(None, use_errno=True)


def unshare(flags: int) -> None:
    if LIBC.unshare(flags):
        raise OSError(ctypes.get_errno(), "unshare")


def enter_user_namespace(id_map: str) -> None:
    """Become root of a new user namespace. Only a process outside it may write its maps."""
    read_fd, write_fd = os.pipe()
    if not (writer_pid := os.fork()):
        os.close(write_fd)
        os.read(read_fd, 1)
        for name in ("uid_map", "gid_map"):
            Path(f"/proc/{os.getppid()}/{name}").write_text(id_map)
        os._exit(0)
    unshare(CLONE_NEWUSER)
    os.close(write_fd)
    os.waitpid(writer_pid, 0)
    os.setgroups([])
    os.setresgid(0, 0, 0)
    os.setresuid(0, 0, 0)
    LIBC.prctl(PR_SET_DUMPABLE, 1)


def boot(directory: str, first_id: str, id_count: str) -> int:
    enter_user_namespace(f"0 {first_id} {id_count}")
    unshare(OTHER_NAMESPACE_FLAGS)  # after the maps, so that /proc/net belongs to the machine's root
    if not (init_pid := os.fork()):
        os.execv("/bin/sh", ["sh", "-ec", INIT_SCRIPT, "sh", directory])
    status = os.waitstatus_to_exitcode(os.waitpid(init_pid, 0)[1])
    return REBOOT_STATUS if status == -signal.SIGHUP else abs(status)  # the kernel reports a reboot as SIGHUP


if __name__ == "__main__":
    sys.exit(boot(*sys.argv[1:]))
