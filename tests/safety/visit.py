"""Builds a throwaway host with untrusted tenants, and visits it as `netdiag run` and `netdiag path` do."""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from bot.core.path.flow import Flow, bind_flow
from bot.core.report.counts import COLUMNS
from bot.core.visit.output import VisitOutput, parse_output, split_sections
from bot.core.visit.probe import Probe
from bot.core.visit.program import compose_program, with_dependencies, with_parameters
from bot.core.visit.snapshot import Snapshot
from bot.engine.show.topics import TOPIC_PROBES, TOPICS
from bot.probes._listings import sysctls
from tests.lab.playbooks import CATALOG
from tests.safety.tenants import DATABASE_ADDRESS, HAPROXY_PORT, NGINX_PORT

NONCE = "0123456789abcdef0123456789abcdef"
WINDOW = 1.0
TIMEOUT_FACTOR = 5
TIME_LIMIT = re.compile(r"(\b(?:BATCH|MAX|MAX_READING|MAX_LISTING)_SECONDS=|centiseconds \+ (?=\d+ \)))(\d+)")
PATH = "/usr/sbin:/usr/bin:/sbin:/bin"
UNSHARE = ("unshare", "--net", "--pid", "--mount", "--uts", "--fork", "--kill-child", "--mount-proc")
TOOLS = ("unshare", "nsenter", "setpriv", "ip", "ss", "nft", "dash", "bash", "mawk", "gawk", "busybox", "strace")
RUN = "run"
CONTAINER_PATH = "path from the container"
HOST_PATH = "path from the host"
CONTAINER_TOPICS = "show in the container"
PROXY_FLOWS = {
    "behind nginx": Flow("127.0.0.1", NGINX_PORT, source="127.0.0.1"),
    "behind haproxy": Flow("127.0.0.1", HAPROXY_PORT, source="127.0.0.1"),
}
NAMESPACE_TOPICS = [topic for topic in TOPICS.values() if topic.has_namespaces and topic.name not in COLUMNS]


@dataclass(frozen=True)
class Visit:
    output: VisitOutput
    snapshot: Snapshot
    opened: set[str]
    """The labels of the witnesses and traps that were opened."""
    written: list[str]
    traces: Path | None
    """The directory with one file of strace for each process."""


@dataclass(frozen=True)
class VisitedHost:
    visits: Mapping[str, Visit]
    roles: Mapping[int, str]
    """What each process of the host is, by pid."""
    witnesses: set[str]


def unavailable_reason() -> str:
    """Why this machine cannot build the host, or ""."""
    if os.geteuid() != 0:
        return "needs root: it makes namespaces"
    if missing_tools := [tool for tool in TOOLS if not shutil.which(tool, path=PATH)]:
        return f"needs {', '.join(missing_tools)}"
    if not os.access(_find_own_cgroup() or "", os.W_OK):
        return "needs a writable cgroup v2 hierarchy"
    result = subprocess.run([*UNSHARE, "true"], capture_output=True, text=True, check=False)
    return f"no namespaces here: {result.stderr.strip()}" if result.returncode else ""


def plan_visits() -> Mapping[str, Sequence[Probe[Any]]]:
    def path_probes(flow: Flow, **more: str) -> Sequence[Probe[Any]]:
        flow_probes = {name: probe for name, probe in CATALOG.items() if name.startswith("flow_")}
        flow_probes = {name: with_parameters(bind_flow(probe, flow), **more) for name, probe in flow_probes.items()}
        return with_dependencies(flow_probes.keys() - {"flow_capture"}, {**CATALOG, **flow_probes})

    listings = (*TOPIC_PROBES, sysctls.build_probe(["rp_filter"]))
    every_probe = {**CATALOG, **{probe.name: probe for probe in listings}}
    return {
        RUN: with_dependencies(every_probe, every_probe),
        CONTAINER_PATH: path_probes(
            Flow(DATABASE_ADDRESS, 5432, name="db", attempts=1, together=1), flow_pid="CONTAINER_PID"
        ),
        HOST_PATH: path_probes(Flow("127.0.0.1", NGINX_PORT)),
        **{
            name: with_dependencies(["flow_proxy"], {**CATALOG, "flow_proxy": bind_flow(CATALOG["flow_proxy"], flow)})
            for name, flow in PROXY_FLOWS.items()
        },
        CONTAINER_TOPICS: [with_parameters(topic.probe, show_netns="CONTAINER_NETNS") for topic in NAMESPACE_TOPICS],
    }


def visit_host(shell: str, seed: int | None, traces: Path | None = None) -> VisitedHost:
    """Without a seed, the tenants use plain names. With `traces`, strace writes to a subdirectory for each visit."""
    plans = plan_visits()
    directories = {name: tempfile.mkdtemp(dir=traces) for name in plans} if traces else {}
    # strace and other tests slow every probe down
    plans = {name: [replace(probe, timeout=60) for probe in probes] for name, probes in plans.items()}
    programs = {name: _compose(probes) for name, probes in plans.items()}
    with tempfile.TemporaryDirectory() as scratch, _create_cgroup() as cgroup:
        request = {"shell": shell, "seed": seed, "programs": programs, "traces": directories}
        result = subprocess.run(
            [*UNSHARE, sys.executable, "-B", "-m", "tests.safety.host"],
            input=json.dumps(request | {"scratch": scratch, "cgroup": cgroup}),
            stdout=subprocess.PIPE,
            text=True,
            cwd=Path(__file__).parents[2],
            env={"PATH": PATH, "LC_ALL": "C.UTF-8"},
            timeout=800,  # only ends a hang: traced visits take 45 s on an idle machine, and minutes beside other tests
            check=True,
        )
    response = json.loads(result.stdout)
    return VisitedHost(
        visits={
            name: _parse_visit(plans[name], visit, directories.get(name)) for name, visit in response["visits"].items()
        },
        roles={pid: role for role, pid in response["roles"].items()},
        witnesses=set(response["witnesses"]),
    )


def _compose(probes: Sequence[Probe[Any]]) -> str:
    """The real program, but with the host's own priority, and with longer time limits for a busy machine."""
    program = compose_program(probes, nonce=NONCE, window=WINDOW)
    program = re.sub(r"renice -n \d+", "true", program)
    program = TIME_LIMIT.sub(lambda match: f"{match[1]}{int(match[2]) * TIMEOUT_FACTOR}", program)
    return program.replace("/proc/net/ip_vs", "/proc/1/net/ip_vs")  # see `add_ipvs_table`


def _parse_visit(probes: Sequence[Probe[Any]], visit: Mapping[str, Any], traces: str | None) -> Visit:
    stdout = visit["stdout"].encode("latin-1")
    outcomes = parse_output(stdout, probes, nonce=NONCE, root=True)
    snapshot = Snapshot("web", datetime.now(UTC), WINDOW, "local", outcomes)
    output = split_sections(stdout, probes, nonce=NONCE)
    return Visit(output, snapshot, set(visit["opened"]), visit["written"], Path(traces) if traces else None)


def _find_own_cgroup() -> str | None:
    mounts = [line.split() for line in Path("/proc/mounts").read_text().splitlines()]
    own_cgroup = Path("/proc/self/cgroup").read_text().rpartition("0::")[2].strip()
    return next((mount[1] + own_cgroup for mount in mounts if mount[2] == "cgroup2"), None)


@contextmanager
def _create_cgroup() -> Iterator[str]:
    cgroup = tempfile.mkdtemp(prefix="netdiag-safety-", dir=_find_own_cgroup())
    os.chmod(cgroup, 0o755)
    try:
        yield cgroup
    finally:
        # After a timeout, the host's processes are still exiting, and EBUSY would hide that error.
        while "populated 1" in Path(cgroup, "cgroup.events").read_text():
            time.sleep(0.05)
        for directory, _, _ in os.walk(cgroup, topdown=False):
            os.rmdir(directory)
