"""Measures the CPU time that a visit costs the host, compared with the shell loop that netdiag replaces.

The host is a large number of processes (`_busy_host`) in their own namespaces. Loop and visit run there in turn, and
`_cpu_meter` measures their user and system time. The visit is the program that netdiag sends, run by the same `sh`.
"""

import json
from collections.abc import Sequence
from dataclasses import asdict
from shutil import which
from typing import Any

from benchmarks import Effort, ProgressPrinter
from benchmarks._busy_host import HostSize
from benchmarks._figures import Result, Table, format_spread, pair_ratios
from benchmarks._namespace import NamespaceProcess, missing_requirement, run_in_namespaces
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

Samples = dict[str, list[dict[str, Any]]]


def missing() -> str | None:
    """Why this benchmark cannot run here, or None."""
    return missing_requirement({"ping": "iputils-ping"})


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
    return Result(tables, samples, tuple(skip_reasons))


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
