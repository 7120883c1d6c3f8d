"""Our table of Slack's methods agrees with Slack's reference."""

import re

import pytest

from tests.public_samples import load_slack_sample
from tests.support.slack_methods import COMMON_ERRORS, SLACK_METHODS

pytestmark = pytest.mark.public_samples

CALLS_PER_MINUTE_BY_TIER = {"t1": 1, "t2": 20, "t3": 50, "t4": 100}
NOT_IN_THE_SAMPLES = {"auth.teams.list"}


@pytest.mark.parametrize("name", sorted(SLACK_METHODS.keys() - NOT_IN_THE_SAMPLES))
def test_each_method_matches_its_page(name: str) -> None:
    method = SLACK_METHODS[name]
    page = load_slack_sample(f"api-ref/methods/{name}")
    assert method.scopes == set(page["scope"].get("bot", ()))
    assert method.calls_per_minute == CALLS_PER_MINUTE_BY_TIER.get(page.get("rate_limits"))
    assert method.required == set(page["args"].get("required", ())) - {"token"}
    assert method.arguments == set(page["args"]["properties"]) - {"token"}
    assert method.reply == set((page["output"] or {}).get("required", ()))

    examples = [item["example"] for item in page["examples"].values() if isinstance(item["example"], dict)]
    assert method.errors <= set(page.get("errors") or ()) | {example.get("error") for example in examples}
    for limit in method.limits.values():
        description = page["errors"][limit.error]["desc"]
        assert str(limit.length) in re.findall(r"\d+", description.replace(",", ""))


def test_the_common_errors_are_documented() -> None:
    assert set(load_slack_sample("api-ref/common-errors")["errors"]) >= COMMON_ERRORS
