"""Gives the benchmark's host its own /etc and /var/log, because the cost of a visit depends on what is in them."""

import os
import shutil
import subprocess
import time
from pathlib import Path
from tempfile import TemporaryDirectory

_COPIED_ENTRIES = ("alternatives", "group", "iproute2", "ld.so.cache", "os-release", "passwd", "protocols", "shadow")
"""What programs and logins need from the machine's /etc."""
_CONFIGURATION_FILES = {
    **dict.fromkeys(("dnsmasq.conf", "gai.conf", "nftables.conf", "resolv.conf", "sysctl.conf"), ""),
    "hosts": "127.0.0.1 localhost\n",
    "nsswitch.conf": "passwd: files\ngroup: files\nshadow: files\nhosts: files\n",
}
_CONFIGURATION_DIRECTORIES = (
    "apache2", "bird", "dnsmasq.d", "docker", "firewalld", "frr", "haproxy", "keepalived", "network", "nginx",
    "sysctl.d", "systemd", "ufw",
)  # fmt: skip
_LOG_OWNERS = {"api": 1001, "cache": 1002, "database": 1003, "queue": 1004}
_WEEK_SECONDS = 7 * 86_400


def mount_private_files() -> None:
    """Mount an /etc with 20 entries of network configuration, and a /var/log with four directories that users own.

    Every file is a week old, and there is no journal. Call this in a new mount namespace.
    """
    with TemporaryDirectory() as scratch:
        _mount("-t", "tmpfs", "-o", "mode=755", "tmpfs", scratch)
        _fill_etc(Path(scratch))
        _mount("--move", scratch, "/etc")
    for directory in ("/var/log", "/run"):
        _mount("-t", "tmpfs", "-o", "mode=755", "tmpfs", directory)
    for name, uid in _LOG_OWNERS.items():
        log = Path("/var/log", name, f"{name}.log")
        _write_old_file(log, "started\n")
        for path in (log.parent, log):
            os.chown(path, uid, uid)


def _mount(*arguments: str) -> None:
    subprocess.run(["mount", "--no-mtab", *arguments], check=True)


def _fill_etc(etc: Path) -> None:
    for name in _COPIED_ENTRIES:
        source = Path("/etc", name)
        if source.is_dir():
            shutil.copytree(source, etc / name, symlinks=True)
        elif source.exists():
            shutil.copy2(source, etc / name)
    for name, text in _CONFIGURATION_FILES.items():
        _write_old_file(etc / name, text)
    for name in _CONFIGURATION_DIRECTORIES:
        _write_old_file(etc / name / "local.conf", "")


def _write_old_file(path: Path, text: str) -> None:
    path.parent.mkdir(exist_ok=True)
    path.write_text(text)
    modified = time.time() - _WEEK_SECONDS
    os.utime(path, (modified, modified))
