"""The probe from the guide of 0.2.0, which parses a reading and rejects another."""

import re
from collections.abc import Sequence

from bot.core.visit.probe import Facts, JoinedFacts, ParseError, Probe, Reading

LINE = re.compile(r"/sys/block/([\w!-]+)/device/ioerr_cnt:0x([0-9a-f]+)")


class Disk(Facts):
    """One disk."""

    name: str
    """Its name, such as "sda"."""
    failed: int
    """Commands that failed since the disk was found."""


class DiskErrorsFacts(Facts):
    """The disks whose errors the kernel counts."""

    disks: list[Disk]
    """Each disk. Empty on a host without SCSI and SATA."""


def parse(readings: Sequence[Reading], _seen: JoinedFacts) -> DiskErrorsFacts:
    """Parse one line for each disk. Raises ParseError."""
    disks = []
    for line in readings[-1].text.splitlines():
        found = LINE.fullmatch(line)
        if found is None:
            raise ParseError(f"expected a disk and its errors, got {line[:80]!r}")
        disks.append(Disk(name=found[1], failed=int(found[2], 16)))
    return DiskErrorsFacts(disks=disks)


PROBE = Probe(
    name="disk_errors",
    question="On which disks did commands fail?",
    script="grep -H . /sys/block/*/device/ioerr_cnt 2>/dev/null || [ -d /sys/block ]",
    parse=parse,
    facts=DiskErrorsFacts,
)

facts = PROBE.parse([Reading("/sys/block/sda/device/ioerr_cnt:0x1f")], {})
assert facts.model_dump() == {"disks": [{"name": "sda", "failed": 31}]}
try:
    PROBE.parse([Reading("grep: not found")], {})
except ParseError:
    print("ok")
