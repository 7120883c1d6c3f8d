"""A quick part of the campaign. `make chaos` tries everything."""

from pathlib import Path

import pytest

from tests.chaos.campaign import POINTS, Campaign

QUICK_POINTS = (
    "claimed/approver-left",
    "contacted/policy-never",
    "contacted/kill-switch",
    "intent/by-hand",
    "sent/second-vote",
    "step/var-full",
    "step/by-hand",
    "stored/sshd-gone",
)


@pytest.mark.needs("fleet")
async def test_changes_stay_correct_under_injected_failures(tmp_path: Path) -> None:
    points = [point for point in POINTS if point.name in QUICK_POINTS]
    assert len(points) == len(QUICK_POINTS)
    async with Campaign.open(tmp_path, seed=1, hosts=len(points)) as campaign:
        violations = [
            f"{result.point.name}: {violation}"
            async for result in campaign.run(points)
            for violation in result.violations
        ]
    assert not violations, "\n".join(violations)
