"""Measures the CPU time that a visit costs the host, compared with the shell loop that netdiag replaces.

The host is a large number of processes (`_busy_host`) in their own namespaces. Loop and visit run there in turn, and
`_cpu_meter` measures their user and system time. The visit is the program that netdiag sends, run by the same `sh`.
On the typical host, a sweep and an interactive diagnosis are also compared with the previous release and node_exporter.
"""

import json
import tempfile
from collections.abc import Mapping, Sequence
from dataclasses import asdict
from pathlib import Path
from shutil import which
from typing import Any

from benchmarks import Effort, ProgressPrinter, _node_exporter
from benchmarks._busy_host import HostSize
from benchmarks._cgroup import create_cgroup
from benchmarks._cpu_meter import WINDOW_SECONDS
from benchmarks._figures import Result, Table, format_spread, pair_ratios
from benchmarks._namespace import NamespaceProcess, missing_requirement, run_in_namespaces
from benchmarks._releases import PREVIOUS_RELEASE, THIS_VERSION, compose_visit, extract_releases, missing_history
from bot import actions, probes
from bot.adapters.files.playbooks.load import load_playbooks
from bot.settings import CHECKED_OUT_PLAYBOOKS

TITLE = "host CPU per visit, compared with a shell loop over /proc/*/fd"
TYPICAL_HOST = HostSize(300, 20_000, 20)
SIZES = (
    TYPICAL_HOST,
    HostSize(300, 20_000, 20, traffic=True),
    HostSize(300, 20_000, 20, leaks=2),
    HostSize(300, 20_000, 20, conntrack=250_000),
    HostSize(300, 20_000, 200),
    HostSize(300, 20_000, 200, traffic=True),
    HostSize(3_000, 50_000, 200),
)
ROUNDS = 9
LARGE_HOST_ROUNDS = 1
LARGE_HOST_PROCESSES = 1_000  # processes
SHELLS = ("sh", "bash", "busybox sh")
"""The shells that are `sh` on Debian, Red Hat and Alpine. They are compared on the typical host."""
GATE_SUFFIX = " (gate)"
SWEEP = "A sweep's visit"
DIAGNOSIS = "An interactive diagnosis"
EXPORTER = "Scraping node_exporter for 15 minutes"

Samples = dict[str, list[dict[str, Any]]]


def missing() -> str | None:
    """Why this benchmark cannot run here, or None."""
    return missing_requirement({"ping": "iputils-ping", "sshd": "openssh-server", "git": "git"})


def measure(effort: Effort, on_progress: ProgressPrinter) -> Result:
    """Measure the loop and a visit with all default playbooks, alternately, on hosts of several sizes."""
    playbooks = load_playbooks(CHECKED_OUT_PLAYBOOKS, probes.catalog(), actions.catalog())
    names = [name for name, playbook in playbooks.items() if not playbook.on_request]
    installed_shells = [shell for shell in SHELLS if which(shell.split()[0])]
    skip_reasons = [f"{shell}: not on this machine" for shell in SHELLS if shell not in installed_shells]
    rows: list[tuple[str, ...]] = []
    gate_rows: list[tuple[str, ...]] = []
    samples: dict[str, Any] = {}
    sizes = (TYPICAL_HOST,) if effort.quick else SIZES
    for size in sizes:
        on_progress(f"creating a host: {size}")
        shells = installed_shells if size == TYPICAL_HOST else ["sh"]
        modes = [*shells, *(shell + GATE_SUFFIX for shell in shells if size == TYPICAL_HOST)]
        rounds = effort.rounds(LARGE_HOST_ROUNDS if size.processes > LARGE_HOST_PROCESSES else ROUNDS)
        with run_in_namespaces("benchmarks._cpu_meter", json.dumps(asdict(size))) as host:
            samples_by_mode = _measure_rounds(host, names, modes, rounds, on_progress)
            samples[str(size)] = {"there": host.request(do="counted"), **samples_by_mode}
        loop_ms = [run["cpu"] for run in samples_by_mode["loop"]]
        for shell in shells:
            visit_ms = [run["cpu"] for run in samples_by_mode[shell]]
            label = str(size) if shell == "sh" else f"The same, with `{shell}`"
            share = format_spread(pair_ratios(visit_ms, loop_ms), 2)
            rows.append((label, format_spread(loop_ms, 0), format_spread(visit_ms, 0), share))
            if gate_ms := [run["cpu"] for run in samples_by_mode.get(shell + GATE_SUFFIX, ())]:
                ratio = format_spread(pair_ratios(gate_ms, visit_ms), 2)
                gate_rows.append((f"`{shell}`", format_spread(visit_ms, 0), format_spread(gate_ms, 0), ratio))
        # a visit in which a probe failed looks cheaper than it is
        for mode in modes:
            failed_probes = samples_by_mode[mode][-1]["unknown"]
            skip_reasons += [f"{probe} failed on {size}: {reason}" for probe, reason in failed_probes.items()]
    headers = ("Host", "Loop (ms)", "Visit (ms)", "Visit / loop")
    gate_headers = ("Shell", "Root mode (ms)", "Gate (ms)", "Gate / root mode")
    tables = (
        Table("", headers, tuple(rows), f"The visit runs {len(names)} playbooks."),
        Table("Gate mode on the typical host", gate_headers, tuple(gate_rows), "The gate's figure includes its start."),
    )
    comparison = _compare_with_peers(effort.rounds(ROUNDS), on_progress)
    return Result(
        (*tables, *comparison.tables), {**samples, **comparison.samples}, (*skip_reasons, *comparison.skipped)
    )


def _compare_with_peers(rounds: int, on_progress: ProgressPrinter) -> Result:
    """Measure a sweep's visit and an interactive diagnosis of both versions, and node_exporter, on the typical host."""
    with tempfile.TemporaryDirectory(prefix="netdiag-releases-") as directory, create_cgroup() as cgroup:
        if reason := missing_history() or (cgroup is None and "there is no writable cgroup v2 tree"):
            return Result((), skipped=(f"the comparison with {PREVIOUS_RELEASE}: {reason}",))
        requests: dict[tuple[str, str], dict[str, str]] = {}
        for version, checkout in extract_releases(Path(directory), [PREVIOUS_RELEASE]).items():
            requests[SWEEP, version] = {"do": "program", "program": compose_visit(checkout, WINDOW_SECONDS)}
            requests[DIAGNOSIS, version] = {"do": "diagnosis", "checkout": str(checkout), "cgroup": str(cgroup)}
        has_exporter = which(_node_exporter.PROGRAM) is not None
        if has_exporter:
            requests[EXPORTER, ""] = {"do": "node_exporter"}
        cpu_ms = _measure_in_turn(requests, rounds, on_progress)
    rows = []
    for work in (SWEEP, DIAGNOSIS):
        previous_ms, current_ms = cpu_ms[work, PREVIOUS_RELEASE], cpu_ms[work, THIS_VERSION]
        ratio = format_spread(pair_ratios(current_ms, previous_ms), 2)
        rows.append((work, format_spread(previous_ms, 0), format_spread(current_ms, 0), ratio))
    headers = ("Work", f"{PREVIOUS_RELEASE} (ms)", f"{THIS_VERSION} (ms)", "Ratio")
    current_rows = tuple(
        (work, format_spread(values, 0)) for (work, version), values in cpu_ms.items() if version != PREVIOUS_RELEASE
    )
    tables = (
        Table("Beside node_exporter on the typical host", ("Work", "CPU (ms)"), current_rows),
        Table("Beside the previous release", headers, tuple(rows), compares_releases=True),
    )
    skipped = () if has_exporter else (f"node_exporter: install {_node_exporter.PROGRAM}",)
    return Result(tables, {"peers": {" ".join(key).strip(): values for key, values in cpu_ms.items()}}, skipped)


def _measure_in_turn(
    requests: Mapping[tuple[str, str], Mapping[str, str]], rounds: int, on_progress: ProgressPrinter
) -> Mapping[tuple[str, str], Sequence[float]]:
    """The first round fills the kernel's caches and starts the sshd, and is not counted."""
    cpu_ms: dict[tuple[str, str], list[float]] = {key: [] for key in requests}
    with run_in_namespaces("benchmarks._cpu_meter", json.dumps(asdict(TYPICAL_HOST))) as host:
        for round_number in range(rounds + 1):
            for key in reversed(cpu_ms) if round_number % 2 else cpu_ms:
                cpu_ms[key].append(host.request(**requests[key])["cpu"])
            on_progress("; ".join(f"{' '.join(key)}: {values[-1]:.0f} ms" for key, values in cpu_ms.items()))
    return {key: values[1:] for key, values in cpu_ms.items()}


def _measure_rounds(
    host: NamespaceProcess, playbooks: Sequence[str], shells: Sequence[str], rounds: int, on_progress: ProgressPrinter
) -> Samples:
    """Run the loop and each visit, in reverse order in every second round."""
    samples_by_mode: Samples = {name: [] for name in ("loop", *shells)}
    host.request(do="visit", playbooks=playbooks)  # fills the kernel's cache of /proc entries
    for round_number in range(rounds):
        run_order = reversed(samples_by_mode) if round_number % 2 else samples_by_mode
        for name in run_order:
            if name == "loop":
                sample = host.request(do="loop")
            else:
                sample = host.request(
                    do="visit",
                    playbooks=playbooks,
                    shell=name.removesuffix(GATE_SUFFIX),
                    gate=name.endswith(GATE_SUFFIX),
                )
            samples_by_mode[name].append(sample)
        on_progress(", ".join(f"{name} {runs[-1]['cpu']:.0f} ms" for name, runs in samples_by_mode.items()))
    return samples_by_mode
