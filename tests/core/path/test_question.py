"""A path question is parsed as users type it, or refused with the correct syntax."""

import pytest

from bot.core.errors import RequestError
from bot.core.path.question import PathQuestion, Protocol, parse_question
from tests import phrases

VALID_INPUTS = {
    ("web-1", "db-1:5432"): PathQuestion("web-1", "db-1", 5432),
    ("web-1", " 192.0.2.7 "): PathQuestion("web-1", "192.0.2.7"),
    ("web-1", "fd00::5"): PathQuestion("web-1", "fd00::5"),
    ("web-1", "[fd00::5]:443"): PathQuestion("web-1", "fd00::5", 443),
    ("web-1", "[fd00::5]"): PathQuestion("web-1", "fd00::5"),
    ("web-1", "dns-1:53/UDP"): PathQuestion("web-1", "dns-1", 53, protocol=Protocol.UDP),
    ("web-1", "db-1:5432/tcp  --capture "): PathQuestion("web-1", "db-1", 5432, capture=True),
    ("node-3/web/shop-5c9", "api.example.org:80"): PathQuestion("node-3", "api.example.org", 80, "web/shop-5c9"),
}


@pytest.mark.parametrize(("typed", "question"), VALID_INPUTS.items(), ids=str)
def test_path_question_is_parsed_and_round_trips(typed: tuple[str, str], question: PathQuestion) -> None:
    assert parse_question(*typed) == question
    assert parse_question(question.source, question.target_arguments) == question
    assert parse_question(*typed, udp=True).protocol is Protocol.UDP


INVALID_INPUTS = {
    ("", "db-1"): "source host is missing",
    ("a", "db-1:"): "is not a valid port",
    ("a", "db-1:70000"): "from 1 to 65535",
    ("a", "db-1:http"): '"http" is not a valid port',
    ("a", "db 1"): phrases.INVALID_ENDPOINT,
    ("a", "db-1 capture"): "a capture needs a port",
    ("a", "-x:1"): phrases.INVALID_ENDPOINT,
    ("a", "$(reboot):80"): phrases.INVALID_ENDPOINT,
    ("a", "[fd00::5:443"): "as [fd00::5]:443",
    ("a", ""): phrases.INVALID_ENDPOINT,
}


@pytest.mark.parametrize(("typed", "expected"), INVALID_INPUTS.items(), ids=str)
def test_invalid_path_question_is_rejected_with_usage_advice(typed: tuple[str, str], expected: str) -> None:
    with pytest.raises(RequestError) as exc_info:
        parse_question(*typed)
    assert expected in str(exc_info.value)
