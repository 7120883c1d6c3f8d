"""Reads the host's kernel, operating system, clock and hardware basics."""

import re
from collections.abc import Sequence

from bot.core.text import sanitize_text
from bot.core.visit.probe import Facts, Gather, JoinedFacts, ParseError, Probe, Reading
from bot.core.visit.scripts import read_script
from bot.core.visit.units import Bytes, Seconds
from bot.probes._shared.text import parse_number, require_keys


class IdentityFacts(Facts):
    """Kernel, operating system and clock of the host."""

    kernel: str
    """Kernel release, as `uname -r` prints it."""
    boot_id: str
    """/proc/sys/kernel/random/boot_id. It changes when the host reboots, which also resets every counter."""
    os_id: str
    """ID of /etc/os-release, for example "debian"; empty without that file."""
    os_name: str
    """PRETTY_NAME of /etc/os-release."""
    os_version: str
    """VERSION_ID of /etc/os-release; empty for rolling releases."""
    hostname: str
    """Host name, as `uname -n` prints it."""
    machine: str
    """Hardware architecture, as `uname -m` prints it."""
    uptime: Seconds[float]
    """Seconds since boot (/proc/uptime)."""
    epoch: Seconds[float]
    """The host's clock in seconds since 1970 UTC, accurate to one second: boot time (/proc/stat) plus uptime."""
    page_size: Bytes[int]
    """Bytes in a memory page, the unit of `tcp_mem` and of `mem` in sockstat."""
    cpus: int
    """Number of online CPUs."""
    uid: int
    """Effective user id of the visit; 0 is root."""
    missing_tools: list[str] = []  # noqa: RUF012 - pydantic copies defaults
    """The tools among ss, nstat, tc, bridge, ps, systemctl and journalctl that the host lacks. BusyBox's applets do not
    count. Findings leave out the commands that need them."""


GATHER = Gather(
    (
        "/proc/sys/kernel/hostname", "/proc/sys/kernel/osrelease", "/proc/sys/kernel/random/boot_id",
        "/proc/sys/kernel/arch", "/proc/self/status", "/proc/self/statm", "/proc/stat", "/etc/os-release",
    ),
    extra_script=read_script(__name__, "find_missing_tools.sh"),
    skip_pattern="^(intr|softirq) ",
    awk=read_script(__name__, "gather.awk"),
)  # fmt: skip

SCRIPT = read_script(__name__, "read_missing.sh")

_KEYS = frozenset({"kernel", "boot_id", "hostname", "machine", "page_size", "uid", "ID", "PRETTY_NAME", "VERSION_ID"})
_CPU = re.compile(r"cpu\d+ ")


def parse(readings: Sequence[Reading], _other_facts: JoinedFacts) -> IdentityFacts:
    """Parse `key=value` lines. Raises ParseError when a key that every Linux has is missing."""
    reading = readings[-1]
    values: dict[str, str] = {}
    cpu_count = 0
    missing_tools = []
    for line in reading.text.splitlines():
        key, _, value = line.partition("=")
        if line.startswith("btime "):
            values["btime"] = line.removeprefix("btime ")
        elif _CPU.match(line):
            cpu_count += 1
        elif key == "missing":
            missing_tools.append(sanitize_text(value, 20))
        elif key in _KEYS:
            values[key] = value
        else:
            raise ParseError(f"expected key=value, got {line[:60]!r}")
    require_keys(values, "kernel", "boot_id", "hostname", "machine", "btime", "page_size", "uid")
    page_size = parse_number(values["page_size"])
    if page_size <= 0 or cpu_count <= 0:
        raise ParseError(f"expected a page size and CPUs, got page size {page_size} and {cpu_count} CPUs")

    def get_text(key: str) -> str:
        return sanitize_text(values.get(key, "").strip().strip("\"'"))

    return IdentityFacts(
        kernel=get_text("kernel"),
        boot_id=get_text("boot_id"),
        os_id=get_text("ID"),
        os_name=get_text("PRETTY_NAME"),
        os_version=get_text("VERSION_ID"),
        hostname=get_text("hostname"),
        machine=get_text("machine"),
        uptime=reading.uptime,
        epoch=parse_number(values["btime"]) + reading.uptime,
        page_size=page_size,
        cpus=cpu_count,
        uid=parse_number(values["uid"]),
        missing_tools=missing_tools,
    )


PROBE = Probe(
    name="identity",
    question="Which kernel and operating system does the host run, and since when?",
    script=SCRIPT,
    parse=parse,
    facts=IdentityFacts,
    max_bytes=131_072,
    gather=GATHER,
)
