"""Reads the HTTP checks that the inventory declares under `expect.http`."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlsplit

from bot.core.durations import parse_seconds
from bot.core.errors import RequestError, suggest_name
from bot.core.hosts.url import DEFAULT_PORTS, Url, hide_queries, parse_url
from bot.core.text import sanitize_text

SECTION = "http"
MAX_CHECKS = 8
"""For one host. They run one after another."""
DEFAULT_TIMEOUT_SECONDS = 5
MAX_TIMEOUT_SECONDS = 10
MAX_PATTERN_LENGTH = 200
EXAMPLE = '{url: "http://127.0.0.1:8080/health"}'
_ALLOWED_KEYS = ("url", "container", "status", "body", "timeout")
_SERVER = re.compile(r"[A-Za-z0-9_][A-Za-z0-9_.-]{0,252}|[0-9a-f.]*:[0-9a-f:.]+")
_VALID_STATUSES = range(100, 600)
_SUCCESS_STATUSES = tuple(range(200, 300))


@dataclass(frozen=True, slots=True)
class HttpCheck:
    """A URL to request from a host, or from a container on it, and what a healthy response is."""

    url: Url
    server: str
    """The name or address in the URL."""
    port: int
    container: str = ""
    """The name of a container or pod, in which `*` matches any text."""
    statuses: tuple[int, ...] = _SUCCESS_STATUSES
    body: str = ""
    """A regular expression that the body must contain."""
    seconds: int = DEFAULT_TIMEOUT_SECONDS


def read_http_checks(raw: Any) -> Mapping[str, HttpCheck]:
    """The checks by name. Raises RequestError, whose message begins with the key and quotes no query string."""
    if not isinstance(raw, Mapping):
        raise RequestError(f"{SECTION}: must map a name to each check, such as shop: {EXAMPLE}")
    if len(raw) > MAX_CHECKS:
        raise RequestError(f"{SECTION}: a host can have at most {MAX_CHECKS} checks, not {len(raw)}")
    checks = {}
    for name, raw_check in raw.items():
        try:
            checks[str(name)] = _read_check(raw_check)
        except RequestError as error:
            raise RequestError(f"{SECTION}.{sanitize_text(hide_queries(str(name)), 60)}: {error}") from None
    return checks


def _read_check(raw_check: Any) -> HttpCheck:
    if not isinstance(raw_check, Mapping):
        raise RequestError(f"must be a mapping, such as {EXAMPLE}")
    for key in raw_check:
        if key not in _ALLOWED_KEYS:
            hint = suggest_name(str(key), _ALLOWED_KEYS) or f"; use {', '.join(_ALLOWED_KEYS)}"
            raise RequestError(f'unknown key "{sanitize_text(hide_queries(str(key)), 40)}"{hint}')
    if not raw_check.get("url"):
        raise RequestError(f'"url" is missing; write {EXAMPLE}')
    url = parse_url(_read_text(raw_check, "url").strip())
    server, port = _split_authority(url)
    return HttpCheck(
        url=url,
        server=server,
        port=port,
        container=_read_text(raw_check, "container"),
        statuses=_read_statuses(raw_check["status"]) if "status" in raw_check else _SUCCESS_STATUSES,
        body=_read_pattern(_read_text(raw_check, "body")),
        seconds=_read_timeout_seconds(raw_check.get("timeout", DEFAULT_TIMEOUT_SECONDS)),
    )


def _read_text(raw_check: Mapping[str, Any], key: str) -> str:
    value = raw_check.get(key, "")
    if not isinstance(value, str):
        raise RequestError(f"{key} must be text: put it in quotes")
    return value


def _split_authority(url: Url) -> tuple[str, int]:
    validation_error = RequestError(f'"{sanitize_text(url.authority, 80)}" is not a valid host and port')
    try:
        parts = urlsplit(f"//{url.authority}")
        server = parts.hostname or ""
        port = parts.port
    except ValueError:
        raise validation_error from None
    if not _SERVER.fullmatch(server) or port == 0 or url.authority.endswith(":"):
        raise validation_error
    return server, port or DEFAULT_PORTS[url.scheme]


def _read_statuses(raw: Any) -> tuple[int, ...]:
    codes = [str(code) for code in raw] if isinstance(raw, list | tuple) else [str(raw)]
    if not codes or not all(re.fullmatch("[0-9]{3}", code) and int(code) in _VALID_STATUSES for code in codes):
        raise RequestError("status must be a code or a list of codes, such as 200 or [200, 204]")
    return tuple(map(int, codes))


def _read_pattern(pattern: str) -> str:
    if len(pattern) > MAX_PATTERN_LENGTH:
        raise RequestError(f"body is too long ({len(pattern)} characters, the limit is {MAX_PATTERN_LENGTH})")
    try:
        re.compile(pattern)
    except (re.error, OverflowError) as error:
        raise RequestError(f"body is not a valid regular expression: {error}") from None
    return pattern


def _read_timeout_seconds(raw: Any) -> int:
    validation_error = RequestError(f"timeout must be a whole number of seconds from 1s to {MAX_TIMEOUT_SECONDS}s")
    try:
        seconds = parse_seconds(str(raw))
    except RequestError:
        raise validation_error from None
    if seconds not in range(1, MAX_TIMEOUT_SECONDS + 1):
        raise validation_error
    return int(seconds)
