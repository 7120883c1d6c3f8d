"""Runs the campaign: python -m tests.chaos [--seed N] [--point MOMENT/DISTURBANCE] [--hosts N]."""

import argparse
import asyncio
import logging
import random
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Sequence
from pathlib import Path

import structlog

from netdiag_demo import fleet_unavailable_reason
from tests.chaos.campaign import EXCLUDED, NOT_TRIED, POINTS, VIOLATIONS, Campaign, Point, Result
from tests.chaos.disturbances import DISTURBANCES
from tests.chaos.moments import MOMENTS

DEFAULT_HOST_COUNT = 40


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.chaos", description=__doc__)
    parser.add_argument("--seed", type=int, default=random.randrange(10**6))
    parser.add_argument("--point", action="append", default=[], help="MOMENT/DISTURBANCE, or only one of them")
    parser.add_argument("--hosts", type=int, default=DEFAULT_HOST_COUNT, help="points tried at the same time")
    args = parser.parse_args()
    if reason := fleet_unavailable_reason():
        print(f"this machine cannot run the campaign: {reason}", file=sys.stderr)
        return 2
    points = [
        point
        for point in POINTS
        if not args.point or {point.name, point.moment.name, point.disturbance.name} & {*args.point}
    ]
    if not points:
        print("there is no such point", file=sys.stderr)
        return 2
    random.Random(args.seed).shuffle(points)
    structlog.configure(wrapper_class=structlog.make_filtering_bound_logger(logging.ERROR))  # bots warn when killed
    started = time.monotonic()
    with tempfile.TemporaryDirectory(prefix="netdiag-chaos-") as directory:
        results = asyncio.run(run(Path(directory), args.seed, points, min(args.hosts, len(points))))
    print(format_table(results))
    print(format_totals(results, args.seed))
    print(f"{time.monotonic() - started:.0f} s, seed {args.seed}")
    return 1 if any(result.violations for result in results) else 0


async def run(directory: Path, seed: int, points: Sequence[Point], hosts: int) -> list[Result]:
    results: list[Result] = []
    async with Campaign.open(directory, seed, hosts) as campaign:
        async for result in campaign.run(points):
            results.append(result)
            violation = f"  {result.violations[0][0]}: {result.violations[0][1]}" if result.violations else ""
            print(
                (
                    f"{len(results)}/{len(points)} {result.point.name}: "
                    f"{result.final_state} {result.seconds:.0f} s{violation}"
                ),
                flush=True,
            )
    return results


def format_table(results: Sequence[Result]) -> str:
    """How each change ended, by disturbance and moment. `!` marks a violation."""
    outcomes = {
        (result.point.disturbance.name, result.point.moment.name): result.final_state
        + ("!" if result.violations else "")
        for result in results
    }
    moment_names = [other.name for other in MOMENTS if any(moment == other.name for _, moment in outcomes)]
    disturbance_names = [
        disturbance.name for disturbance in DISTURBANCES if any(name == disturbance.name for name, _ in outcomes)
    ]
    rows = [
        ["", *moment_names],
        *(
            [name, *(outcomes.get((name, moment_name), "-") for moment_name in moment_names)]
            for name in disturbance_names
        ),
    ]
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    lines = ["  ".join(cell.ljust(width) for cell, width in zip(row, widths, strict=True)).rstrip() for row in rows]
    return "\n".join(
        ["", *lines, "", *(f"- {name}: {EXCLUDED[name][1]}" for name in disturbance_names if name in EXCLUDED), ""]
    )


def format_totals(results: Sequence[Result], seed: int) -> str:
    violation_counts = Counter(kind for result in results for kind, _ in result.violations)
    lines = [f"{len(results)} points tried", *(f"{violation_counts[kind]} {kind}" for kind in (*VIOLATIONS, NOT_TRIED))]
    for result in results:
        lines += [f"\n{result.point.name}: {kind}: {reason}" for kind, reason in result.violations]
        if result.violations:
            lines.append(f"  python -m tests.chaos --seed {seed} --point {result.point.name}")
    return "\n".join(lines)


if __name__ == "__main__":
    sys.exit(main())
