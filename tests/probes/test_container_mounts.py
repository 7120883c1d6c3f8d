"""A container whose cgroup does not identify it is recognised by the files that its runtime mounted."""

import subprocess
from pathlib import Path

import pytest

from bot.core.visit.output import parse_output
from bot.core.visit.program import compose_program, with_dependencies
from bot.probes import catalog
from tests.probes.live import NONCE, UNSHARE
from tests.shells import EACH_SHELL

pytestmark = pytest.mark.needs("namespaces", "ss")

HOST_SCRIPT = """
mkfifo ready
unshare --net --mount sh -c 'mount --bind containers/*/hosts /etc/hosts; echo >ready; exec sleep 60' >/dev/null 2>&1 &
read -r _ <ready
exec "$@"
"""


@pytest.mark.parametrize("shell", EACH_SHELL)
def test_the_id_comes_from_the_mount_over_etc_hosts(shell: tuple[str, ...], tmp_path: Path) -> None:
    container = tmp_path / "containers" / ("ab" * 32)
    container.mkdir(parents=True)
    (container / "hosts").touch()
    probes = with_dependencies(["netns"], catalog())
    program = compose_program(probes, nonce=NONCE).encode()
    argv = [*UNSHARE, "--cgroup", "sh", "-c", HOST_SCRIPT, "sh", *shell]
    result = subprocess.run(argv, input=program, cwd=tmp_path, capture_output=True, timeout=60, check=True)
    (facts,) = parse_output(result.stdout, probes, nonce=NONCE, root=True)["netns"]
    assert [namespace.container for namespace in facts.namespaces.values() if not namespace.host] == ["ab" * 6]
