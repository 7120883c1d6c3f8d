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
from tests.chaos.campaign import FAULTS, LEFT_OUT, NOT_TRIED, POINTS, Campaign, Point, Result
from tests.chaos.disturbances import DISTURBANCES
from tests.chaos.moments import MOMENTS

HOSTS = 40


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.chaos", description=__doc__)
    parser.add_argument("--seed", type=int, default=random.randrange(10**6))
    parser.add_argument("--point", action="append", default=[], help="MOMENT/DISTURBANCE, or only one of them")
    parser.add_argument("--hosts", type=int, default=HOSTS, help="points tried at the same time")
    asked = parser.parse_args()
    if reason := fleet_unavailable_reason():
        print(f"this machine cannot run the campaign: {reason}", file=sys.stderr)
        return 2
    points = [
        point
        for point in POINTS
        if not asked.point or {point.name, point.moment.name, point.disturbance.name} & {*asked.point}
    ]
    if not points:
        print("there is no such point", file=sys.stderr)
        return 2
    random.Random(asked.seed).shuffle(points)
    structlog.configure(wrapper_class=structlog.make_filtering_bound_logger(logging.ERROR))  # bots warn when killed
    began = time.monotonic()
    with tempfile.TemporaryDirectory(prefix="netdiag-chaos-") as room:
        results = asyncio.run(run(Path(room), asked.seed, points, min(asked.hosts, len(points))))
    print(table(results))
    print(totals(results, asked.seed))
    print(f"{time.monotonic() - began:.0f} s, seed {asked.seed}")
    return 1 if any(result.faults for result in results) else 0


async def run(room: Path, seed: int, points: Sequence[Point], hosts: int) -> list[Result]:
    results: list[Result] = []
    async with Campaign.open(room, seed, hosts) as campaign:
        async for result in campaign.run(points):
            results.append(result)
            fault = f"  {result.faults[0][0]}: {result.faults[0][1]}" if result.faults else ""
            print(
                f"{len(results)}/{len(points)} {result.point.name}: {result.end} {result.seconds:.0f} s{fault}",
                flush=True,
            )
    return results


def table(results: Sequence[Result]) -> str:
    """How each change ended, by disturbance and moment. `!`: something happened that must not."""
    ends = {
        (one.point.disturbance.name, one.point.moment.name): one.end + ("!" if one.faults else "") for one in results
    }
    names = [one.name for one in MOMENTS if any(moment == one.name for _, moment in ends)]
    tried = [one.name for one in DISTURBANCES if any(name == one.name for name, _ in ends)]
    rows = [["", *names], *([name, *(ends.get((name, at), "-") for at in names)] for name in tried)]
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    lines = ["  ".join(cell.ljust(width) for cell, width in zip(row, widths, strict=True)).rstrip() for row in rows]
    return "\n".join(["", *lines, "", *(f"- {name}: {LEFT_OUT[name][1]}" for name in tried if name in LEFT_OUT), ""])


def totals(results: Sequence[Result], seed: int) -> str:
    counted = Counter(kind for result in results for kind, _ in result.faults)
    lines = [f"{len(results)} points tried", *(f"{counted[kind]} {kind}" for kind in (*FAULTS, NOT_TRIED))]
    for result in results:
        lines += [f"\n{result.point.name}: {kind}: {why}" for kind, why in result.faults]
        if result.faults:
            lines.append(f"  python -m tests.chaos --seed {seed} --point {result.point.name}")
    return "\n".join(lines)


if __name__ == "__main__":
    sys.exit(main())
