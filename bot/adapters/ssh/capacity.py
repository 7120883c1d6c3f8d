"""Derives from the process's CPU and file descriptor limits how many hosts it can read and stay connected to."""

import resource
from contextlib import suppress
from pathlib import Path

VISITS_PER_CORE = 256
"""A visit mostly waits, so this many keep one core busy. The process cannot use a second core."""
CPU_QUOTA_FILE = Path("/sys/fs/cgroup/cpu.max")


def default_concurrency() -> int:
    """Visits get a quarter of the descriptors, and need up to four each: the pipes of a ProxyCommand or local shell."""
    cpu_share = 1.0
    with suppress(OSError, ValueError):  # not in a container, or its quota is "max"
        quota, period = CPU_QUOTA_FILE.read_text(encoding="ascii").split()
        cpu_share = min(1.0, int(quota) / int(period))
    _, hard_limit = resource.getrlimit(resource.RLIMIT_NOFILE)
    return max(16, min(round(VISITS_PER_CORE * cpu_share), hard_limit // 16))


def reserve_connections() -> int:
    """Raise the soft descriptor limit, which is often only 1,024. Returns how many idle connections may stay open."""
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    with suppress(OSError, ValueError):  # a seccomp filter may forbid it
        resource.setrlimit(resource.RLIMIT_NOFILE, (max(soft, min(hard, 65_536)), hard))
    effective_limit, _ = resource.getrlimit(resource.RLIMIT_NOFILE)
    return effective_limit * 2 // 3
