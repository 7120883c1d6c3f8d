"""Runs programs in a cgroup with a chosen name."""

import os
import tempfile
from collections.abc import Iterator, Sequence
from pathlib import Path

import pytest

from tests.probes.forger import visit
from tests.shells import EACH_SHELL


@pytest.fixture(params=EACH_SHELL)
def shell(request: pytest.FixtureRequest) -> Sequence[str]:
    return request.param


@pytest.fixture
def cgroup() -> Iterator[Path]:
    """A new cgroup in the v2 hierarchy, below which a scene may create others."""
    mounts = (Path("/sys/fs/cgroup"), Path("/sys/fs/cgroup/unified"))
    cgroup_root = next((path for path in mounts if os.access(path / "cgroup.controllers", os.F_OK)), None)
    if cgroup_root is None or not os.access(cgroup_root, os.W_OK):
        pytest.skip("needs a writable cgroup v2 hierarchy")
    group = Path(tempfile.mkdtemp(prefix="netdiag-test-", dir=cgroup_root))
    group.chmod(0o755)
    yield group
    for directory, _, _ in os.walk(group, topdown=False):
        os.rmdir(directory)


def with_cgroup(group: Path, scenario: str) -> str:
    return f"CGROUP = {str(group)!r}\n{scenario}"


def run_inside(scenario: str, script: str, shell: Sequence[str], **variables: str) -> str:
    """Run a probe's script for the namespace of the process `made["pid"]`, which replaces PID in the variables."""
    launch = f"""
env = os.environ | {{name: value.replace("PID", str(made["pid"])) for name, value in {variables!r}.items()}}
done = subprocess.run([*{list(shell)!r}, "-c", {script!r}], env=env, stdout=subprocess.PIPE)
made["said"] = done.stdout.decode("latin-1")
"""
    return str(visit(scenario + launch, ["identity"]).created["said"])
