"""Finds the tools that each probe runs on a host with faults, and visits the host again with each of them broken.

It must run as root in network, mount and PID namespaces of its own, and prints its results as JSON:

    unshare -npmf --mount-proc python -m tests.probes.broken_tools [PROBE…]

Each probe gets a directory of its own at the start of its PATH. A wrapper in it leaves a file in `ran/`, and then runs
the real tool or fails.
"""

import json
import os
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Collection, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from functools import cache
from pathlib import Path
from typing import Any

from bot.core.path.flow import Flow, bind_flow
from bot.core.visit.output import VisitOutput, parse_readings, split_sections
from bot.core.visit.probe import Facts, Probe, Unknown
from bot.core.visit.program import compose_program, with_dependencies, with_parameters
from bot.engine.show.topics import TOPIC_PROBES
from bot.probes import catalog
from tests.fakes.missing import list_present_values
from tests.probes import host

NONCE = "0123456789abcdef0123456789abcdef"
PATH = "/usr/sbin:/usr/bin:/sbin:/bin"
FAILURES = {
    "error": 'echo "{tool}: Input/output error" >&2; exit 1',
    "rejected option": """printf '%s\\n' "{tool}: invalid option -- 'x'" "Usage: {tool} [OPTION]..." >&2; exit 2""",
    "unrecognized output": "echo 'The quick brown fox jumps over the lazy dog'",
}
STANDARD_TOOLS = {
    *("awk", "cat", "cut", "date", "dd", "env", "find", "fold", "grep", "head", "id", "ls", "od", "readlink", "sed"),
    *("sleep", "sort", "stat", "tail", "tr", "uname", "wc", "xargs"),
    *("bash", "nsenter", "python3", "setpriv", "setsid", "timeout", "unshare"),
}
"""POSIX defines the output of the first group, and the second prints what netdiag's own code does. No version of these
prints something else with status 0."""
WRAPPER = """#!/bin/sh
[ -n "${{VISIT-}}" ] || exec {real} "$@"
true 2>/dev/null >{witness}
{body}
"""
"""`run_as` starts its scripts with an empty environment. Their messages are not trusted, so their tools stay intact."""
SET_UP = """
mount -t sysfs sysfs /sys
mount -t tmpfs -o mode=755 run /run
mount -t tmpfs -o mode=755 logs /var/log
echo 'accept() failed (24: Too many open files)' >/var/log/app.log
echo 'nameserver 127.0.0.1' >/run/resolv.conf
[ ! -e /etc/resolv.conf ] || mount --bind /run/resolv.conf /etc/resolv.conf
ip link set lo up
echo '127.0.0.1 localhost' >/run/hosts
mount --bind /run/hosts /etc/hosts
ip link add eth0 type veth peer name switch
ip link set eth0 up
ip link set switch up
ip address add 10.9.0.2/24 dev eth0
ip address add 10.8.0.2/24 dev switch
ip route add default via 10.9.0.1
ip rule add from 10.9.0.2 lookup 7
tc qdisc add dev eth0 root pfifo
nft 'table inet own { chain in { type filter hook input priority 0; ct state new udp dport 9 counter drop; }; }'
iptables-nft -A INPUT -p tcp --dport 9 -j DROP
"""


def create_faults() -> int:
    """Start the faults that make probes run more tools. Returns the port of a listener whose queue overflows."""
    subprocess.run(["sh", "-ec", SET_UP], check=True)
    read_fd, write_fd = os.pipe()
    for fault in (host.leak_sockets, host.hang_connections):
        if os.fork() == 0:
            fault(write_fd)
        os.read(read_fd, 1000)
    listener, clients = host.create_overflowing_listener()
    port = listener.getsockname()[1]
    if os.fork() == 0:
        while True:
            clients.append(host.dial(listener.getsockname()))
            host.dial(("127.0.0.1", 9)).close()
            if len(clients) > 20:
                clients.pop(10).close()
            time.sleep(0.02)
    return port


def list_probes(port: int) -> dict[str, Probe[Any]]:
    """Every probe, with the parameters that make it do its work."""
    flow = Flow("127.0.0.1", port, name="localhost", attempts=1, together=1)
    # A busy machine must not make a probe unknown, which would pass for a failure that it has noticed.
    probes = {probe.name: replace(probe, timeout=60.0) for probe in (*catalog().values(), *TOPIC_PROBES)}
    probes |= {name: bind_flow(probe, flow) for name, probe in probes.items() if name.startswith("flow_")}
    probes["flow_dns"] = with_parameters(probes["flow_dns"], flow_to="127.0.0.1")
    probes["flow_counters"] = with_parameters(probes["flow_counters"], counted_links="eth0")
    probes["unit_details"] = with_parameters(probes["unit_details"], unit_names="ssh")
    return probes


@cache
def list_programs() -> Mapping[str, Path]:
    directories = [Path(directory) for directory in reversed(PATH.split(":"))]
    programs = {program.name: program for directory in directories for program in directory.iterdir()}
    return {name: path for name, path in programs.items() if name not in ("sh", "true")}  # no visit starts without them


def wrap_tools(probe: Probe[Any], directory: Path, body_by_tool: Mapping[str, str]) -> Probe[Any]:
    """The probe with these shell commands in place of its tools."""
    (directory / "ran").mkdir(parents=True)
    (directory / "ran").chmod(0o777)
    for tool, body in body_by_tool.items():
        (directory / tool).write_text(
            WRAPPER.format(real=list_programs()[tool], witness=directory / "ran" / tool, body=body)
        )
        (directory / tool).chmod(0o755)
    # Some tools are looked up by their paths.
    script = re.sub(r" in (?=/usr/s?bin/([^ ]+) )", rf" in {directory}/\1 ", probe.script)
    return replace(probe, script=f"PATH={directory}:$PATH\n{script}")


def visit(
    probes: Mapping[str, Probe[Any]], wrappers: Mapping[str, Mapping[str, str]]
) -> tuple[VisitOutput, Mapping[str, list[str]]]:
    """Run the probes in `wrappers`, and those they depend on. Returns the output, and the wrappers that each ran."""
    root = Path(tempfile.mkdtemp(dir="/run"))
    root.chmod(0o755)
    wrapped = {name: wrap_tools(probes[name], root / name, bodies) for name, bodies in wrappers.items()}
    selected = with_dependencies(wrapped, {**probes, **wrapped})
    program = compose_program(selected, nonce=NONCE, window=0.4).replace("renice -n 19", "renice -n 0")
    stdout = subprocess.run(["sh"], input=program.encode(), stdout=subprocess.PIPE, check=True).stdout
    tools_by_probe = {name: sorted(os.listdir(root / name / "ran")) for name in wrapped}
    return split_sections(stdout, selected, nonce=NONCE), tools_by_probe


def read_facts(probes: Mapping[str, Probe[Any]], name: str, output: VisitOutput) -> Facts | Unknown:
    outcome = parse_readings(output, with_dependencies([name], probes), root=True)[name]
    return outcome if isinstance(outcome, Unknown) else outcome[-1]


def list_gaps(facts: Facts | Unknown) -> set[str]:
    """The statements that something was not read."""
    if isinstance(facts, Unknown):
        return {facts.reason} if facts.applies else set()
    dump = facts.model_dump_json()
    fields = r"unseen|unread|not_read|log_gaps|why_\w+"
    return set(re.findall(rf'"(?:{fields})":(?:\[[^]]+\]|"[^"]+"|true)|"skipped":\{{[^}}]+', dump))


def judge(healthy: Facts | Unknown, broken: Facts | Unknown) -> str:
    """Returns "reported" if the facts say that something was not read. Otherwise "unchanged", or the emptied lists."""
    if list_gaps(broken) - list_gaps(healthy):
        return "reported"
    lost_values = set(list_present_values(healthy)) - set(list_present_values(broken))
    emptied = sorted(path for path in lost_values if " is " not in path)
    return f"empty: {' '.join(emptied)}" if emptied else "unchanged"


def break_tool(
    probes: Mapping[str, Probe[Any]], healthy: VisitOutput, names: Collection[str], tool: str, failure: str
) -> Iterator[tuple[str, str, str, str]]:
    """Yield the probe, tool, failure and verdict for each of these probes."""
    remaining = set(names)
    while remaining:
        output, tools_by_probe = visit(
            probes, {name: {tool: FAILURES[failure].format(tool=tool)} for name in remaining}
        )
        # A probe may not reach the tool until the probes before it work again.
        reached = {name for name in remaining if tools_by_probe[name]}
        for name in reached:
            # The readings of the others are healthy, so that no probe passes because another one is unknown.
            mixed = replace(healthy, readings={**healthy.readings, name: output.readings.get(name, {})})
            yield name, tool, failure, judge(read_facts(probes, name, healthy), read_facts(probes, name, mixed))
        remaining = remaining - reached if reached else set()


def main(names: Collection[str]) -> None:
    probes = list_probes(create_faults())
    programs = list_programs()
    tracers = {
        name: {word: f'exec {programs[word]} "$@"' for word in re.findall(r"[\w-]+", probe.script) if word in programs}
        | {word: f'exec {path} "$@"' for word, path in programs.items() if word.endswith("-save")}
        for name, probe in probes.items()
        if name in names or not names
    }
    healthy, tools_by_probe = visit(probes, tracers)
    gaps = {name: sorted(found) for name in tracers if (found := list_gaps(read_facts(probes, name, healthy)))}
    probes_by_tool: dict[str, list[str]] = {}
    for name in tracers.keys() - gaps.keys():
        for tool in tools_by_probe[name]:
            probes_by_tool.setdefault(tool, []).append(name)
    cases = [
        (users, tool, failure)
        for tool, users in probes_by_tool.items()
        for failure in FAILURES
        if failure != "unrecognized output" or tool not in STANDARD_TOOLS
    ]
    with ThreadPoolExecutor(4) as pool:  # a visit mostly waits
        batches = pool.map(lambda case: list(break_tool(probes, healthy, *case)), cases)
        verdicts = sorted(verdict for batch in batches for verdict in batch)
    print(json.dumps({"gaps": gaps, "verdicts": verdicts}), flush=True)


if __name__ == "__main__":
    main(sys.argv[1:])
