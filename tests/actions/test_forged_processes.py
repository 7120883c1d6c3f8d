"""A local user cannot make a stopped container look as if it had come back."""

import subprocess
from pathlib import Path

import pytest

from bot.actions.services.container_restart import READ_STATE
from tests.shells import EACH_SHELL_NAME, SHELLS


def run_script(shell: str, script: str, *arguments: str) -> str:
    argv = [*SHELLS[shell], "-c", script, "sh", *arguments]
    return subprocess.run(argv, capture_output=True, text=True, check=False).stdout.strip()


@pytest.mark.parametrize("shell", EACH_SHELL_NAME)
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
    old_container_id = "a" * 64
    stopped_container_id = "b" * 64
    (tmp_path / f"web-{old_container_id}.log").touch()
    (tmp_path / "7").mkdir()
    (tmp_path / "7/cgroup").write_text(f"0::/{parent}/cri-containerd-{old_container_id}.scope\n")
    script = READ_STATE.replace("/var/log/containers/", f"{tmp_path}/").replace("/proc/", f"{tmp_path}/")
    assert run_script(shell, script, "web", stopped_container_id) == state
