"""The typed models read and write the values of earlier releases unchanged."""

import pytest

from bot.adapters.slack.outbound.alert_verdicts import AlertText
from bot.adapters.slack.outbound.approver_notices import NoticeReceipt
from bot.adapters.slack.outbound.verdicts import OpenRun

LINK = {"run": "r2", "told_by": "r1", "address": "https://example.com/p1", "hosts": ["web-1"], "outcome": ["a"]}
ALERT = {"key": "k", "title": "HighLatency", "lines": ["a", "b"], "ended": ""}
OPEN_RUN = {"run": "r1", "channel": "C1", "hosts": ["web-1"], "at": "2030-01-01T00:00:00Z", "replaceable": True}


@pytest.mark.parametrize(
    ("model", "value"),
    [
        (AlertText, ALERT),
        (AlertText, {"links": [LINK]}),
        (AlertText, {**ALERT, "run": "r1", "target": "web-1", "outcome": [], "links": [LINK]}),
        (NoticeReceipt, {}),
        (NoticeReceipt, {"tries": 1}),
        (NoticeReceipt, {"channel": "D1", "ts": "1.2", "shown": "ab", "edits": 2}),
        (OpenRun, OPEN_RUN),
        (OpenRun, {**OPEN_RUN, "from_a_later_release": 1}),
    ],
)
def test_a_value_is_stored_as_it_was_read(model, value):
    assert model.model_validate(value).dump() == value


def test_a_change_adds_only_its_own_keys():
    assert AlertText.model_validate(ALERT).replace(run="r1").dump() == {**ALERT, "run": "r1"}
