"""Creates a control group with a CPU quota for some processes of a host.

With cgroup v1, the group is in the machine's `cpu` hierarchy, which is then mounted on the host. With cgroup v2, it is
below the host's own group. It is created when a fault needs it, and the fault moves processes into it.
"""

import contextlib
import os
from pathlib import Path
from typing import Final

from netdiag_demo.fleet import cgroups
from netdiag_demo.fleet.machine import FleetError, run_command

QUOTA_US: Final = 5_000
PERIOD_US: Final = 1_000_000
"""All processes of the group together may run QUOTA microseconds in each PERIOD. keepalived needs a tenth of it."""
REALTIME_RUNTIME_US: Final = 50_000
"""Microseconds per second for real-time processes of the group, if the kernel limits these by group."""

MAX_MOVE_PASSES: Final = 100
"""Maximum number of passes for moving the processes of a group. Each pass moves those started since the last one."""

QUOTA_GROUP: Final = "rationed"
UNLIMITED_GROUP: Final = "rest"


def find_cpu_hierarchy() -> tuple[str, Path] | None:
    """Return the name and mount point of the cgroup v1 hierarchy with the `cpu` controller, or None."""
    names = [line.split(":")[1] for line in Path("/proc/self/cgroup").read_text().splitlines()]
    name = next((name for name in names if "cpu" in name.split(",")), None)
    for line in Path("/proc/self/mountinfo").read_text().splitlines():
        mount_fields, _, filesystem_fields = line.partition(" - ")
        kind, _, options = filesystem_fields.split(maxsplit=2)
        if name and kind == "cgroup" and "cpu" in options.split(","):
            return name, Path(mount_fields.split()[4])
    return None


def quota_unavailable_reason() -> str | None:
    """Return why this machine cannot set a CPU quota, or None if it can."""
    hierarchy = find_cpu_hierarchy()
    try:
        if hierarchy is not None:
            _, mount_point = hierarchy
            test_group = mount_point / f"netdiag-trial-{os.getpid()}"
            test_group.mkdir()
            try:
                (test_group / "cpu.cfs_quota_us").write_text(str(QUOTA_US))
            finally:
                test_group.rmdir()
            return None
        v2_root = cgroups.find_hierarchy()
        if v2_root is None or "cpu" not in (v2_root / "cgroup.controllers").read_text().split():
            return "no control group hierarchy on this machine has the cpu controller"
        (v2_root / "cgroup.subtree_control").write_text("+cpu")
    except OSError as error:
        return f"cannot create a control group with a CPU quota: {error}"
    return None


def create_quota_group(instance: int, host: str, pid: int, host_group: Path | None) -> None:
    """Create the group for a host with PID 1 `pid` and control group `host_group`. Write its path to /run/ration there.

    Safe to call twice. Raises FleetError if the group cannot be created.
    """
    hierarchy = find_cpu_hierarchy()
    try:
        if hierarchy is not None:
            name, root = hierarchy
            group = root / _group_name(instance, host)
            group.mkdir(exist_ok=True)
            (group / "cpu.cfs_period_us").write_text(str(PERIOD_US))
            (group / "cpu.cfs_quota_us").write_text(str(QUOTA_US))
            if (group / "cpu.rt_runtime_us").exists():
                (group / "cpu.rt_runtime_us").write_text(str(REALTIME_RUNTIME_US))
            host_mount_point = f"/sys/fs/cgroup/{name}"
            mount_script = (
                f"mountpoint -q {host_mount_point} || "
                f"{{ mkdir -p {host_mount_point} && mount -t cgroup -o {name} cgroup {host_mount_point}; }}"
            )
            group_path = f"{host_mount_point}/{group.name}"
        elif host_group is not None:
            v2_root = cgroups.find_hierarchy()
            assert v2_root is not None
            for ancestor in (v2_root, host_group.parent):
                (ancestor / "cgroup.subtree_control").write_text("+cpu")
            (host_group / UNLIMITED_GROUP).mkdir(exist_ok=True)
            # A group that enables a controller for its children must have no processes itself.
            move_processes(host_group, host_group / UNLIMITED_GROUP)
            (host_group / "cgroup.subtree_control").write_text("+cpu")
            (host_group / QUOTA_GROUP).mkdir(exist_ok=True)
            (host_group / QUOTA_GROUP / "cpu.max").write_text(f"{QUOTA_US} {PERIOD_US}")
            mount_script = ":"
            group_path = f"/sys/fs/cgroup/{QUOTA_GROUP}"
        else:
            raise FleetError("cannot set a CPU quota: control groups are not writable on this machine")
    except OSError as error:
        raise FleetError(f"cannot create a control group with a CPU quota: {error}") from error
    script = (
        f'set -e; {mount_script}; [ -d "$1" ] || {{ echo "$1 is not to be seen" >&2; exit 1; }}; echo "$1" >/run/ration'
    )
    run_command(["nsenter", "-t", str(pid), "-m", "-C", "sh", "-c", script, "sh", group_path])


def remove_quota_group(instance: int, host: str, host_group: Path | None) -> None:
    """Remove the group. Its processes continue without a quota. Safe to call if there is no group.

    Raises FleetError if it cannot be removed.
    """
    hierarchy = find_cpu_hierarchy()
    removed = True
    if hierarchy is not None:
        _, mount_point = hierarchy
        removed = _empty_and_remove(mount_point / _group_name(instance, host), mount_point)
    elif host_group is not None and (host_group / QUOTA_GROUP).is_dir():
        removed = _empty_and_remove(host_group / QUOTA_GROUP, host_group / UNLIMITED_GROUP)
        (host_group / "cgroup.subtree_control").write_text("-cpu")
        removed = _empty_and_remove(host_group / UNLIMITED_GROUP, host_group) and removed
    if not removed:
        raise FleetError(f"cannot remove the control group with a CPU quota of {host}")


def remove_quota_leftovers(instance: int) -> None:
    """Remove the v1 groups of a killed fleet. Its v2 groups are removed together with the fleet's own group."""
    hierarchy = find_cpu_hierarchy()
    if hierarchy is not None:
        _, mount_point = hierarchy
        for group in mount_point.glob(_group_name(instance, "*")):
            _empty_and_remove(group, mount_point)


def move_processes(group: Path, target: Path) -> None:
    """Move every process of a group to another one, including those started meanwhile."""
    for _ in range(MAX_MOVE_PASSES):
        pids = (group / "cgroup.procs").read_text().split()
        if not pids:
            return
        for pid in pids:
            with contextlib.suppress(ProcessLookupError):
                (target / "cgroup.procs").write_text(pid)


def _group_name(instance: int, host: str) -> str:
    return f"netdiag-demo-{instance}-{host}"


def _empty_and_remove(group: Path, target: Path) -> bool:
    """Move the processes of a group to `target` and remove it. Returns whether it is gone."""
    if not group.is_dir():
        return True
    quota_file = group / "cpu.cfs_quota_us"
    if quota_file.exists():
        # cgroup v1: without a quota, no process has to wait for CPU time before it can be moved.
        quota_file.write_text("-1")
    move_processes(group, target)
    return cgroups.remove_group(group)
