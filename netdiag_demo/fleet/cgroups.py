"""Manages the control groups of a fleet on this machine.

Only the cgroup v2 hierarchy is used (on a hybrid machine, the `unified` one), and none of its controllers. A fleet also
works if the hierarchy is not writable: containers then have no id, and a host is frozen by stopping each process.
"""

import contextlib
import time
from pathlib import Path


def find_hierarchy() -> Path | None:
    """Return the mount point of the cgroup v2 hierarchy, or None."""
    for line in Path("/proc/self/mountinfo").read_text().splitlines():
        mount_fields, _, filesystem_fields = line.partition(" - ")
        if filesystem_fields.startswith("cgroup2 "):
            return Path(mount_fields.split()[4])
    return None


def get_fleet_group(instance: int) -> Path | None:
    """Return the control group of a fleet, which may not exist, or None without cgroup v2."""
    root = find_hierarchy()
    return None if root is None else root / f"netdiag-demo-{instance}"


def create_fleet_group(instance: int) -> Path | None:
    """Create the control group of a fleet. Returns None if that is not possible."""
    group = get_fleet_group(instance)
    if group is None:
        return None
    try:
        group.mkdir(exist_ok=True)
        (group / "trial").mkdir(exist_ok=True)
        (group / "trial").rmdir()
    except OSError:
        return None
    return group


def freeze_group(group: Path, *, frozen: bool, seconds: float = 5.0) -> None:
    """Freeze or thaw every process in the group and its children, and wait until the kernel confirms it."""
    (group / "cgroup.freeze").write_text(str(int(frozen)))
    deadline = time.monotonic() + seconds
    while f"frozen {int(frozen)}" not in (group / "cgroup.events").read_text() and time.monotonic() < deadline:
        time.sleep(0.01)


def kill_group(group: Path) -> None:
    """Kill every process in the group and its children, frozen or not. Needs Linux 5.14 or later."""
    with contextlib.suppress(OSError):
        (group / "cgroup.kill").write_text("1")


def remove_group(group: Path, seconds: float = 10.0) -> bool:
    """Remove the group and its children once their processes have ended. Returns whether the group is gone."""
    deadline = time.monotonic() + seconds
    while group.is_dir():
        for path in sorted(group.rglob("*"), key=lambda path: -len(path.parts)):
            if path.is_dir():
                with contextlib.suppress(OSError):
                    path.rmdir()
        with contextlib.suppress(OSError):
            group.rmdir()
        if not group.is_dir():
            break
        if time.monotonic() > deadline:
            return False
        time.sleep(0.02)
    return True
