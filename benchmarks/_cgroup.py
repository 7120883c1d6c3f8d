"""Creates a cgroup that counts the CPU time of an sshd and everything that it starts."""

import contextlib
import os
from collections.abc import Iterator
from pathlib import Path

from netdiag_demo.fleet import cgroups

CGROUP_PREFIX = "netdiag-bench-"


@contextlib.contextmanager
def create_cgroup() -> Iterator[Path | None]:
    """Create a cgroup for the hosts' side; None if that is not possible. Removes cgroups that killed runs left."""
    root = cgroups.find_hierarchy()
    if root is None:
        yield None
        return
    for stale_group in root.glob(f"{CGROUP_PREFIX}*"):
        with contextlib.suppress(OSError):
            stale_group.rmdir()  # fails if the cgroup is still in use
    group = root / f"{CGROUP_PREFIX}{os.getpid()}"
    try:
        group.mkdir()
        (group / "cpu.stat").read_text()
    except OSError:
        yield None
        return
    try:
        yield group
    finally:
        cgroups.remove_group(group)
