"""Hides directories of this machine in a mount namespace."""

import shlex
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


def mount_empty(*directories: str) -> str:
    """sh: mounts an empty tmpfs on each directory. If this checkout is below one of them, it stays visible."""
    mounts = "; ".join(f"mount -t tmpfs -o mode=755 tmpfs {directory}" for directory in directories)
    if not any(ROOT.is_relative_to(directory) for directory in directories):
        return mounts
    root = shlex.quote(str(ROOT))
    return f"{{ {mounts}; mkdir -p {root}; mount --no-canonicalize --rbind /proc/self/fd/9 {root}; }} 9<{root}"
