"""Renders the list of sweeps, as a table for the terminal and as JSON."""

import json
from datetime import datetime
from typing import Any

from rich.console import Group, RenderableType
from rich.text import Text

from bot.cli.terminal import create_table
from bot.core.sweep.digest_text import format_age, summarize_updates
from bot.core.sweep.run import RunPhase, SweepRun
from bot.core.text import format_count, sanitize_text
from bot.core.timestamps import format_timestamp, format_utc
from bot.engine.ports.operations import SweepList, SweepStatus

HEADINGS = ("Sweep", "Schedule", "Next", "Last", "Owner")
PHASE_STYLES = {
    RunPhase.POSTED: "",
    RunPhase.EVALUATED: "yellow",
    RunPhase.FAILED: "bold red",
    RunPhase.MISSED: "yellow",
    RunPhase.SKIPPED: "dim",
}
NO_SWEEPS = "No sweeps are configured: define them in inventory/sweeps.yaml (see `netdiag manual sweeps`)."


def render_sweeps(listing: SweepList, now: datetime) -> RenderableType:
    parts: list[RenderableType] = [Text(f"▲ {line}", style="yellow") for line in listing.error.split("\n") if line]
    if not listing.sweeps:
        return Group(*parts, Text(NO_SWEEPS))
    table = create_table(*HEADINGS)
    table.padding = (0, 2, 0, 0)
    for line in listing.sweeps:
        name = Text(line.sweep.name, style="bold" if line.sweep.enabled else "dim")
        if line.sweep.title:
            name.append(f"\n{sanitize_text(line.sweep.title, 60)}", style="dim")
        owner = line.sweep.owner or Text("none", "dim")
        table.add_row(name, line.schedule, _format_next_run(line, now), _format_last_run(line, now), owner)
    return Group(*parts, table)


def _format_next_run(status: SweepStatus, now: datetime) -> Text:
    if status.next_due is None:
        return Text("disabled", style="dim")
    if status.pause is not None:
        until = format_utc(status.pause.until, now)
        text = Text(f"paused until {until}", style="yellow")
        return text.append(f"\nby {sanitize_text(status.pause.by, 60)}: {sanitize_text(status.pause.why, 120)}", "dim")
    text = Text(format_utc(status.next_due, now))
    return text.append(f"\nin {format_age(now, status.next_due)}", style="dim")


def _format_last_run(status: SweepStatus, now: datetime) -> Text:
    text = Text()
    if status.running is not None:
        text.append(f"running for {format_age(status.running.begun or status.running.due, now)}\n", style="cyan")
    if status.last_run is None:
        return text.append("never", style="dim")
    text.append(describe_result(status.last_run), style=PHASE_STYLES.get(status.last_run.phase, ""))
    return text.append(f"\n{format_age(status.last_run.due, now)} ago", style="dim")


def describe_result(sweep_run: SweepRun) -> str:
    if sweep_run.digest is not None:
        non_ok_counts = {
            status: number for status, number in sweep_run.digest.hosts.items() if number and status != "ok"
        }
        hosts_summary = ", ".join(f"{number} {status}" for status, number in non_ok_counts.items())
        unposted_note = "; not posted yet" if sweep_run.phase is RunPhase.EVALUATED else ""
        hosts_summary = hosts_summary or f"{format_count(sum(sweep_run.digest.hosts.values()), 'host')} ok"
        return f"{summarize_updates(sweep_run.digest)} ({hosts_summary}){unposted_note}"
    if sweep_run.why:
        return f"{sweep_run.phase}: {sanitize_text(sweep_run.why, 160)}"
    return str(sweep_run.phase)


def sweeps_document(listing: SweepList) -> str:
    """The list as one JSON object, `netdiag.sweeps/1`."""
    sweeps = [_sweep_document(status) for status in listing.sweeps]
    value = {"schema": "netdiag.sweeps/1", "trouble": listing.error, "sweeps": sweeps}
    return json.dumps(value, indent=2, ensure_ascii=False)


def _sweep_document(status: SweepStatus) -> dict[str, Any]:
    sweep = status.sweep
    pause = status.pause
    last_run = status.last_run
    return {
        "name": sweep.name,
        "title": sweep.title,
        "schedule": status.schedule,
        "zone": sweep.zone,
        "target": sweep.target,
        "playbooks": list(sweep.playbooks),
        "channel": sweep.channel or None,
        "owner": sweep.owner or None,
        "enabled": sweep.enabled,
        "next": _optional_timestamp(status.next_due),
        "last": None if last_run is None else _run_document(last_run),
        "running": None if status.running is None else _run_document(status.running),
        "pause": None if pause is None else {"by": pause.by, "why": pause.why, "until": format_timestamp(pause.until)},
    }


def _run_document(run: SweepRun) -> dict[str, Any]:
    fields = {"due": format_timestamp(run.due), "phase": str(run.phase), "run": run.run or None, "why": run.why}
    times = {"begun": _optional_timestamp(run.begun), "ended": _optional_timestamp(run.ended)}
    if run.digest:
        host_counts_field = {"hosts": {str(status): count for status, count in run.digest.hosts.items()}}
    else:
        host_counts_field = {}
    return {**fields, **times, **host_counts_field}


def _optional_timestamp(moment: datetime | None) -> str | None:
    return None if moment is None else format_timestamp(moment)
