"""Credentials are removed from URLs and headers wherever they occur in a text, and other text is left alone."""

import pytest

from bot.core.errors import ConfigError
from bot.core.text import sanitize_text
from bot.core.url_credentials import hide_credentials
from bot.engine.ports.store import StoreUnavailable


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("403, url='http://user:secret@proxy:3128'", "403, url='http://***@proxy:3128'"),
        ("HTTP://user:s%40cret@[::1]:3128/", "HTTP://***@[::1]:3128/"),
        ("socks5h://DOMAIN\\user:a@b/c#d?'e\":f@proxy failed", "socks5h://***@proxy failed"),
        ("http://user:12/secret@proxy", "http://***@proxy"),
        ("http://user:two words@proxy failed", "http://***@proxy failed"),
        ("redis://:secret@cache", "redis://***@cache"),
        ("https://ghp_secret@github.com/acme/packs.git", "https://***@github.com/acme/packs.git"),
        ("https://secret:x-oauth-basic@github.com/a", "https://***@github.com/a"),
        ("http://a:b@one,https://c:d@two", "http://***@one,https://***@two"),
        ("invalid URL: user:secret@proxy:3128", "invalid URL: ***@proxy:3128"),
        ("postgresql+asyncpg://netdiag:a@secret@db/netdiag", "postgresql+asyncpg://netdiag:***@db/netdiag"),
        ("(https://cmdb/hosts?site=1&private_token=a&secret)", "(https://cmdb/hosts?site=1&private_token=***)"),
        ("https://cmdb/hosts&token=secret", "https://cmdb/hosts&token=***"),
        ("wss://slack.example/link/?ticket=secret closed", "wss://slack.example/link/?ticket=*** closed"),
        ("url='https://hooks.slack.com/commands/T1/2/secret'", "url='https://hooks.slack.com/commands/***'"),
        ("<CIMultiDict('Proxy-Authorization': 'Basic dTpw')>", "<CIMultiDict('Proxy-Authorization': 'Basic ***')>"),
        ("(b'authorization', b'Bearer xoxb-1')", "(b'authorization', b'Bearer ***')"),
        ("BasicAuth(login='u', password='a)b', encoding='latin1')", "BasicAuth(***, encoding='latin1')"),
    ],
)
def test_credentials_are_hidden(text: str, expected: str) -> None:
    assert hide_credentials(text) == expected
    assert hide_credentials(expected) == expected


@pytest.mark.parametrize(
    "text",
    [
        "https://slack.com/api/ is down; ask @alice or ops@example.com",
        "http://127.0.0.1:9180/readyz belongs to netdiag@web-1",
        "http://[::1]:9180 belongs to netdiag@web-1",
        "https://example.com/@alice?page=2",
        "ssh://git@example.com/packs.git and git@example.com:acme/packs.git",
        "0::/user.slice/user@1000.service",
        "nginx:1.27@sha256:12ab34",
        "cannot reach https://k8s.local: restart getty@tty1.service",
        "ssh -J admin@bastion:22",
    ],
)
def test_other_text_is_unchanged(text: str) -> None:
    assert hide_credentials(text) == text


def test_a_url_is_not_cut_before_its_password_is_hidden() -> None:
    assert sanitize_text(f"http://user:{'secret' * 100}@proxy:3128 failed", 20) == "http://***@proxy:31…"


def test_errors_hide_credentials() -> None:
    problem = "http://user:secret@proxy refused"
    error = ConfigError.with_advice(problem, "check it")
    assert "secret" not in f"{error} {error.lines} {error.parts} {StoreUnavailable(problem)}"
