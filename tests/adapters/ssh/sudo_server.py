"""An sshd whose users have different sudo rules."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.adapters.ssh.servers import Sshd, sshd
from tests.fakes.permissions import make_world_readable

# A mount namespace for sshd with its own users and sudoers, so that this machine stays unchanged.
MOUNT_USERS_SCRIPT = """\
set -e
mount --make-rprivate /
for file in passwd shadow group sudoers pam.d/sudo; do mount --bind "$0/etc/$file" "/etc/$file"; done
exec "$@"
"""
PAM = "auth required pam_deny.so\naccount required pam_permit.so\nsession required pam_permit.so\n"
UID_BY_USER = {"nd-free": 4242, "nd-asked": 4243, "nd-stranger": 4244, "nd-tty": 4245, "nd-noexec": 4246}
SUDOERS = """\
Defaults env_reset, {pty}use_pty
root ALL=(ALL) ALL
nd-free ALL=(ALL) NOPASSWD: ALL
nd-asked ALL=(ALL) ALL
nd-tty, nd-noexec ALL=(ALL) NOPASSWD: ALL
Defaults:nd-tty requiretty
Defaults:nd-noexec noexec
"""


@contextmanager
def sshd_with_users(directory: Path, options: str = "", pty: str = "!") -> Iterator[Sshd]:
    prefix = prepare_mount_namespace(directory, pty)
    with sshd(directory, options, prefix=prefix) as server:
        yield server


def prepare_mount_namespace(directory: Path, pty: str = "!") -> tuple[str, ...]:
    """Write the files of the namespace; return the command prefix that runs a program in it."""
    etc = directory / "etc"
    (etc / "pam.d").mkdir(parents=True)
    for name, line in (
        ("passwd", "{0}:x:{1}:{1}::/:/bin/sh\n"),
        ("shadow", "{0}:*:19000::::::\n"),
        ("group", "{0}:x:{1}:\n"),
    ):
        test_entries = "".join(line.format(user, uid) for user, uid in UID_BY_USER.items())
        (etc / name).write_text(Path("/etc", name).read_text() + test_entries)
    (etc / "sudoers").write_text(SUDOERS.replace("{pty}", pty))
    (etc / "sudoers").chmod(0o440)
    (etc / "pam.d/sudo").write_text(PAM)
    make_world_readable(directory)
    return ("unshare", "--mount", "sh", "-c", MOUNT_USERS_SCRIPT, str(directory))
