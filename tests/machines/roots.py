"""Builds the root file system of a Debian release once, and caches it under a hash of the recipe."""

import fcntl
import hashlib
import os
import subprocess
from collections.abc import Callable
from pathlib import Path

CACHE = Path(os.environ.get("MACHINES_CACHE", "/var/cache/netdiag-machines"))
RELEASES = {"debian12": "bookworm", "debian13": "trixie"}
PACKAGES = (
    "systemd", "systemd-sysv", "systemd-resolved", "dbus", "libpam-systemd", "openssh-server", "sudo", "iproute2",
    "procps", "curl", "openssl", "python3-venv", "locales", "zsh", "fish", "tcsh", "dnsmasq-base",
    "nginx", "haproxy", "php-fpm", "gunicorn", "postgresql", "redis-server",
    "keepalived", "ipvsadm", "conntrack", "iptables", "ethtool", "ufw", "fail2ban", "python3-systemd",
)  # fmt: skip
OPTIONS = (
    "--mode=root",
    "--variant=important",
    "--dpkgopt=force-unsafe-io",
    "--dpkgopt=path-exclude=/usr/share/man/*",
    "--dpkgopt=path-exclude=/usr/share/doc/*",
    f"--include={','.join(sorted(PACKAGES))}",
)


def cached(name: str, recipe: str, build: Callable[[Path], object]) -> Path:
    """The directory that `build` fills for this recipe. A concurrent run waits for it; a failed build leaves none."""
    done = CACHE / f"{name}-{hashlib.sha256(recipe.encode()).hexdigest()[:12]}"
    CACHE.mkdir(parents=True, exist_ok=True)
    with done.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not done.exists():
            partial = done.with_suffix(".partial")
            remove_tree(partial)
            build(partial)
            partial.rename(done)
    return done


def root_of(release: str) -> Path:
    """The root of `debian12` or `debian13`. Machines mount it as the read-only layer of an overlay."""

    def build(target: Path) -> None:
        subprocess.run(["mmdebstrap", *OPTIONS, RELEASES[release], target], check=True)

    return cached(release, " ".join(OPTIONS), build)


def remove_tree(path: Path) -> None:
    """Unlike shutil.rmtree, this stops at mount points, which an interrupted build can leave behind."""
    subprocess.run(["rm", "-rf", "--one-file-system", path], check=True)
