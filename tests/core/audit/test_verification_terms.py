"""Each check of the audit log works alone, and each limit is tested on both sides."""

import json
from dataclasses import replace
from typing import Any

import pytest

from bot.core.audit import (
    LogState,
    LogVerifier,
    encode_event,
    find_anchors,
    limit_reason,
    limit_values,
    link_events,
    verify_log,
)
from tests.support.audit_chain import (
    CHECKPOINTS,
    EPOCH,
    LOG,
    OTHER_EPOCH,
    OTHER_KEY,
    PUBLIC_KEY,
    make_event,
    sign,
    verdict,
)


@pytest.mark.parametrize(
    ("seq", "prev", "epoch"), [(2, LOG[0].hash, OTHER_EPOCH), (2, "0" * 64, EPOCH), (1, "0" * 64, EPOCH)]
)
def test_an_entry_with_a_valid_hash_must_still_continue_this_log(seq: int, prev: str, epoch: str) -> None:
    assert verdict([*LOG[: seq - 1], *link_events(prev, [make_event(seq)], seq - 1, epoch)], ()) == ("tampered", seq)


def test_earliest_forged_checkpoint_is_reported() -> None:
    assert verdict(LOG, [sign(LOG[4], OTHER_KEY), sign(LOG[1], OTHER_KEY)]) == ("tampered", 2)


def test_verifier_stops_at_the_first_error() -> None:
    verifier = LogVerifier(CHECKPOINTS, PUBLIC_KEY)
    assert [verifier.add_entry(entry) for entry in (LOG[1], LOG[0], LOG[2])] == [False, False, False]
    assert (verifier.result().seq, verifier.result().checked) == (1, 0)


def test_partial_verification_ignores_earlier_checkpoints() -> None:
    assert verdict(LOG[1:], [sign(LOG[0], OTHER_KEY), CHECKPOINTS[1]], first=2) == ("ok", None)


@pytest.mark.parametrize(("signed", "anchored", "behind"), [(6, 2, 0), (2, 6, 0), (5, 2, 1), (2, 4, 2)])
def test_newest_checkpoint_or_anchor_covers_the_log(signed: int, anchored: int, behind: int) -> None:
    verification = verify_log(LOG, CHECKPOINTS[:signed], PUBLIC_KEY, CHECKPOINTS[:anchored])
    assert (verification.verdict, verification.signed, verification.anchored) == (LogState.OK, signed, anchored)
    assert [int(word) for word in verification.reason.split() if word.isdigit()] == ([6, behind] if behind else [6])


def test_each_inconclusive_verdict_has_a_distinct_reason() -> None:
    verifications = [verify_log((), (), PUBLIC_KEY), verify_log(LOG, (), PUBLIC_KEY), verify_log(LOG)]
    assert {verification.verdict for verification in verifications} == {LogState.INCONCLUSIVE}
    assert len({verification.reason for verification in verifications}) == 3


@pytest.mark.parametrize("body", [b"[]", b'{"kind":"k","actor":"a","at":"t","data":[]}'])
def test_a_body_of_the_wrong_shape_is_not_an_event(body: bytes) -> None:
    with pytest.raises(ValueError, match="entry 1"):
        replace(LOG[0], body=body).event()


@pytest.mark.parametrize(
    ("value", "stored"),
    [
        (2**53 - 1, 2**53 - 1),
        (2**53, str(2**53)),
        (1 - 2**53, 1 - 2**53),
        (-(2**53), str(-(2**53))),
        ("\udcff", r"\udcff"),
    ],
)
def test_a_value_that_json_cannot_hold_exactly_is_stored_as_text(value: Any, stored: Any) -> None:
    assert json.loads(encode_event(make_event(1, value=value)))["data"]["value"] == stored


@pytest.mark.parametrize(("digits", "found"), [(18, 1), (19, 0)])
def test_an_anchors_number_has_at_most_18_digits(digits: int, found: int) -> None:
    assert len(find_anchors(replace(CHECKPOINTS[0], seq=int("9" * digits)).format_line())) == found


def test_the_default_limits_are_2000_per_value_16000_in_all_and_500_per_reason() -> None:
    limited_values, truncations = limit_values({f"v{number}": "x" * 2001 for number in range(9)})
    assert ([len(text) for text in limited_values.values()], len(truncations)) == ([2000] * 8, 9)
    assert len(limit_reason("x" * 501)["why"]) == 500


def test_value_within_the_limit_is_still_sanitized() -> None:
    limited_values, truncations = limit_values({"infinite": float("inf"), "text": "a\x1b[2J"})
    assert (limited_values["infinite"], "\x1b" in limited_values["text"], truncations) == ("Infinity", False, {})


def test_a_blank_reason_is_not_logged() -> None:
    assert limit_reason(" \n") == {}
