"""An entry of `expect.http` gives a check, or a message that names the mistake."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from bot.core.errors import RequestError
from bot.core.hosts.http_check import read_http_checks

URL = "http://127.0.0.1:8080/health"


@pytest.mark.parametrize(
    ("entry", "expected"),
    [
        ({"url": URL}, {"server": "127.0.0.1", "port": 8080, "seconds": 5}),
        ({"url": " HTTPS://Shop.Example "}, {"server": "shop.example", "port": 443}),
        ({"url": "http://[::1]/"}, {"server": "::1", "port": 80}),
        ({"url": URL, "status": "204", "timeout": 3}, {"statuses": (204,), "seconds": 3}),
        ({"url": URL, "status": [200, 302], "timeout": "2000ms"}, {"statuses": (200, 302), "seconds": 2}),
    ],
)
def test_valid_entry_is_parsed(entry, expected):
    check = read_http_checks({"shop": entry})["shop"]
    assert {key: getattr(check, key) for key in expected} == expected


@pytest.mark.parametrize(
    ("entry", "message"),
    [
        (URL, "must be a mapping"),
        ({}, '"url" is missing'),
        ({"url": URL, "timout": 3}, 'did you mean "timeout"'),
        ({"url": "127.0.0.1:8080"}, "must begin with http://"),
        ({"url": "http://bob:hunter2@shop/"}, "does not send credentials"),
        ({"url": "http://shop:99999/?key=hunter2"}, "not a valid host and port"),
        ({"url": "http://-v/"}, "not a valid host and port"),
        ({"url": URL, "status": "2xx"}, "status must be a code"),
        ({"url": URL, "status": []}, "status must be a code"),
        ({"url": URL, "body": True}, "body must be text"),
        ({"url": URL, "body": "("}, "not a valid regular expression"),
        ({"url": URL, "body": "x" * 201}, "the limit is 200"),
        ({"url": URL, "timeout": "30s"}, "from 1s to 10s"),
        ({"url": URL, "timeout": "soon"}, "from 1s to 10s"),
    ],
)
def test_invalid_entry_is_rejected_with_the_reason(entry, message):
    with pytest.raises(RequestError, match=r"^http\.shop: ") as exc_info:
        read_http_checks({"shop": entry})
    assert message in str(exc_info.value)
    assert "hunter2" not in str(exc_info.value)


def test_a_host_has_at_most_eight_checks():
    assert len(read_http_checks({str(number): {"url": URL} for number in range(8)})) == 8
    with pytest.raises(RequestError, match="at most 8 checks"):
        read_http_checks({str(number): {"url": URL} for number in range(9)})


@given(st.text(alphabet="ab1.:[]-%/ @?\n", max_size=12))
def test_arbitrary_url_is_rejected_or_has_a_safe_host_and_port(rest):
    try:
        check = read_http_checks({"shop": {"url": f"http://{rest}"}})["shop"]
    except RequestError:
        return
    assert check.server.strip("ab1.:-") == ""
    assert not check.server.startswith("-")
    assert 1 <= check.port <= 65535
