"""A local user cannot make a stopped service or container look as if it had come back."""

import os
import subprocess
from pathlib import Path

import pytest

from bot.actions._common import READ_MAIN_PROCESS
from bot.actions.container_restart import READ_STATE
from tests.fakes.host import SHELLS


def run(shell: str, script: str, *arguments: str) -> str:
    argv = [*SHELLS[shell], "-c", script, "sh", *arguments]
    return subprocess.run(argv, capture_output=True, text=True, check=False).stdout.strip()


@pytest.mark.skipif(os.geteuid() != 0, reason="needs root to create files of another user")
@pytest.mark.parametrize("shell", SHELLS)
@pytest.mark.parametrize(
    ("name", "content", "found"),
    [
        ("web/master.pid", "{own}", True),
        ("webd/webd.pid", "{own}", True),
        ("web/master.pid", "{of_root}", False),
        ("lock/web.pid", "{own}", False),
        ("other/web.pid", "{own}", False),
        ("web/master.pid", "../proc/{own}", False),
        ("web/link.pid", "{own}", False),
        ("web/private.pid", "{own}", False),
    ],
)
def test_only_the_services_own_pid_file_counts(
    public_path: Path, shell: str, name: str, content: str, found: bool
) -> None:
    file = public_path / name
    file.parent.mkdir()
    if file.stem == "link":
        file.symlink_to(public_path / "secret")
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE, user=1) as own:
        file.write_text(content.format(own=own.pid, of_root=os.getpid()) + "\n")
        if file.stem == "private":
            file.chmod(0o600)
        else:
            os.lchown(file, 1, 1)
        if file.parent.name == "lock":
            file.parent.chmod(0o1777)
        else:
            os.chown(file.parent, 1, 1)
        assert bool(run(shell, READ_MAIN_PROCESS.replace("/run/", f"{public_path}/"), "web")) == found


@pytest.mark.skipif(os.geteuid() != 0, reason="needs root to create files of another user")
@pytest.mark.parametrize("shell", SHELLS)
def test_a_pid_file_that_becomes_a_symlink_in_a_sticky_directory_does_not_count(public_path: Path, shell: str) -> None:
    sticky, of_root = public_path / "lock", public_path / "number"
    sticky.mkdir()
    sticky.chmod(0o1777)
    (sticky / "web.pid").touch()
    (sticky / "link").symlink_to(of_root)
    for file in sticky.iterdir():
        os.lchown(file, 1, 1)
    before, link_test, after = READ_MAIN_PROCESS.replace("/run/", f"{public_path}/").partition(
        '-L "$file" ] || continue;'
    )
    assert link_test
    with subprocess.Popen(["cat"], stdin=subprocess.PIPE, user=1) as own:
        of_root.write_text(f"{own.pid}\n")
        of_root.chmod(0o644)
        assert not run(shell, f'{before}{link_test} mv "$dir/link" "$file"; {after}', "web")


@pytest.mark.parametrize("shell", SHELLS)
@pytest.mark.parametrize(
    ("parent", "state"),
    [
        ("kubepods.slice", "restarted"),
        ("user.slice/user-7.slice", "down"),
        (f"kubepods.slice/cri-containerd-{'c' * 64}.scope", "down"),
    ],
    ids=["runtime", "user", "container"],
)
def test_a_cgroup_that_a_user_or_container_named_is_not_a_container(
    tmp_path: Path, shell: str, parent: str, state: str
) -> None:
    earlier, stopped = "a" * 64, "b" * 64
    (tmp_path / f"web-{earlier}.log").touch()
    (tmp_path / "7").mkdir()
    (tmp_path / "7/cgroup").write_text(f"0::/{parent}/cri-containerd-{earlier}.scope\n")
    script = READ_STATE.replace("/var/log/containers/", f"{tmp_path}/").replace("/proc/", f"{tmp_path}/")
    assert run(shell, script, "web", stopped) == state
