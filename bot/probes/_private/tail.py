"""Reads the last lines of a service's logs, with the log readers that every probe uses."""

import re
from collections.abc import Sequence

from bot.core.server_config.reader import RUN_AS_SERVER, SORT_BY_LOAD_ORDER, define_reader, define_servers
from bot.core.text import sanitize_text
from bot.core.visit.probe import Cost, JoinedFacts, Probe, Reading
from bot.core.visit.scripts import read_script
from bot.probes._private import targets
from bot.probes._private.targets import PrivateFacts, Source
from bot.probes._shared.logs.gaps import GapReason, describe_gaps, split_gaps
from bot.probes._shared.logs.script import LOG_FUNCTIONS, PARSE_LINES, PROCESS_LOGS

MAX_LOG_BYTES = 65_536
_PROCESS_ROOT = re.compile(r"^/proc/\d+/root")
KERNEL = "kernel"
"""The name under which the kernel log is requested."""


def parse(readings: Sequence[Reading], _other_facts: JoinedFacts) -> PrivateFacts:
    """Raises ParseError."""
    facts, all_lines = targets.split_permission(readings[-1].text)
    lines, gaps = split_gaps(all_lines)
    unseen = []
    processes = []
    logs: list[Source] = []
    target = ""
    for line in lines:
        keyword, _, rest = line.partition(" ")
        if keyword == "|" and logs:
            logs[-1].lines.append((0, rest))
        elif keyword == "log":
            logs.append(Source(target=target, name=sanitize_text(rest)))
        elif keyword == "older" and logs and rest.isdecimal():
            logs[-1] = logs[-1].model_copy(update={"seconds": int(rest)})
        elif keyword == "target":
            target = rest.partition(" ")[2]
        elif keyword == "more":
            unseen.append(targets.describe_more(line))
        elif process := targets.name_process(line):
            processes.append(process)
    # A log is found through each process that has it open, and the workers often may not open it themselves.
    unique_logs: dict[tuple[str, str], Source] = {}
    for log in logs:
        unique_logs.setdefault((log.target, _PROCESS_ROOT.sub("", log.name)), log)
    read_files = {path for _, path in unique_logs if path.startswith("/")}
    gaps = [
        gap
        for gap in gaps
        if gap.reason is not GapReason.UNREADABLE or _PROCESS_ROOT.sub("", gap.log) not in read_files
    ]
    return facts.model_copy(
        update={"sources": list(unique_logs.values()), "processes": processes, "unseen": describe_gaps(gaps) + unseen}
    )


_FIND_LOG = define_reader(read_script(__name__, "tail.pick_log.awk")) + read_script(
    __name__, "tail.find_log.sh", SORT_BY_LOAD_ORDER=SORT_BY_LOAD_ORDER
)
_SCRIPT = read_script(
    __name__,
    "tail.sh",
    MAX_BYTES=MAX_LOG_BYTES,
    FIND_LOG=_FIND_LOG,
    MAX_HELPERS=4,
    MAX_KERNEL_LINES=2_000,
    MAX_LINE_LENGTH=targets.MAX_LINE_LENGTH,
    KEY_FILES=targets.KEY_FILES,
    PRINT_TAIL=PARSE_LINES + read_script(__name__, "tail.awk", MAX_LINE_LENGTH=targets.MAX_LINE_LENGTH),
)
PROBE = Probe(
    name="private_tail",
    question="What has a service logged last?",
    script=LOG_FUNCTIONS
    + PROCESS_LOGS
    + targets.TARGET_FUNCTIONS
    + define_servers("redis-server", "valkey-server")
    + RUN_AS_SERVER
    + _SCRIPT,
    parse=parse,
    facts=PrivateFacts,
    cost=Cost.HEAVY,
    timeout=30.0,
    max_bytes=8 * 1024 * 1024,
    runs_alone=True,
)
