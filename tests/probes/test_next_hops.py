"""Unresolved neighbours in users' namespaces cannot fill the lines that probes carry between samples."""

import subprocess
from pathlib import Path

import pytest

from bot.core.visit.file_reads import AWK_LIBRARY
from bot.probes.next_hops import GATHER
from tests.shells import EACH_AWK

FIRST_SAMPLE = """BEGIN {
  SAMPLE = 1; OWN = 512
  for (space = 1; space <= OWN; space++) { ID[space] = space; next_hops_ipv4(space) }
  for (space = 1; space <= KEEPS; space++) print KEPT[space]
  exit
}"""


@pytest.mark.parametrize("awk", EACH_AWK)
def test_other_namespaces_share_a_limit_that_does_not_affect_the_host(awk: list[str], tmp_path: Path) -> None:
    (tmp_path / "arp").write_text("".join(f"10.0.0.{host} 0x1 0x0 00:00:00:00:00:00 * eth0\n" for host in range(150)))
    program = f"{AWK_LIBRARY}{GATHER.awk}{FIRST_SAMPLE}".replace('"/proc/" PID[i] "/net/" name', f'"{tmp_path}/" name')
    namespace_ids = [line.split()[1] for line in subprocess.check_output([*awk, program], text=True).splitlines()]
    assert (namespace_ids.count("512"), len(namespace_ids)) == (100, 300)
