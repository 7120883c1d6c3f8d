"""Parses a URL to request. Its query string may hold a secret, so only the request itself contains it."""

import re
from dataclasses import dataclass, field
from urllib.parse import quote

from bot.core.errors import RequestError
from bot.core.url_credentials import hide_credentials

URL_CHARACTERS = "A-Za-z0-9._~$&'()*+,;=:@/%-"
"""What the gate accepts in a path, as a bracket expression. "!" is special in its types, so it is percent-encoded."""
PARENT_SEGMENT = "[.][.]|%2[5Ee]|%[Cc][01]|%[0-9A-Fa-f]?([^0-9A-Fa-f]|$)"
"""A server could resolve such a path to one that the limits do not allow. Odd escapes could hide a dot."""
DEFAULT_PORTS = {"http": 80, "https": 443}
MAX_LENGTH = 1_000
HIDDEN_QUERY = "?…"
_NO_CREDENTIALS = "netdiag does not send credentials: remove the user name and password from the URL"
_URL = re.compile(r"(?P<scheme>[A-Za-z]+)://(?P<authority>[^/?#]*)(?P<path>[^?#]*)(?:\?(?P<query>[^#]*))?(?:#.*)?")
_QUERY = re.compile(r"(?<!\S)([^\s?/]*+/[^\s?]*+|[^\s?]++(?=\?[\w.-]*=))\?\S*[^\s\"'}\]),;:]")
"""A "?" after a path, or before a parameter. The punctuation that ends the word belongs to the sentence."""
_UNSAFE_CHARACTER = re.compile(f"[^?{URL_CHARACTERS}]")


@dataclass(frozen=True, slots=True)
class Url:
    """An HTTP or HTTPS URL. `authority` is the host and port as typed; `path` and `query` are percent-encoded."""

    scheme: str
    authority: str
    path: str = "/"
    query: str = field(default="", repr=False)

    def __str__(self) -> str:
        query = HIDDEN_QUERY if self.query else ""
        return f"{self.scheme}://{self.authority}{self.path}{query}"

    @property
    def is_root(self) -> bool:
        """Whether only `/` is requested. Anyone who may connect to the port may request that."""
        return self.path == "/" and not self.query


def is_url(text: str) -> bool:
    return "://" in text


def parse_url(text: str) -> Url:
    """Raises RequestError, whose message never quotes the URL. The caller checks the host and port."""
    if len(text) > MAX_LENGTH:
        raise RequestError(f"the URL is too long ({len(text)} characters, the limit is {MAX_LENGTH})")
    match = _URL.fullmatch(text)
    if not match or match["scheme"].lower() not in DEFAULT_PORTS:
        raise RequestError("a URL must begin with http:// or https://. For other protocols, use HOST:PORT")
    if _has_credentials(text, match["authority"]):
        raise RequestError(_NO_CREDENTIALS)
    if not text.isprintable() or " " in text:
        raise RequestError("the URL contains a space or a control character: write a space as %20")
    if text.endswith(HIDDEN_QUERY):
        raise RequestError(f'"{HIDDEN_QUERY}" stands for a query string that netdiag did not store: type it again')
    if re.search(PARENT_SEGMENT, match["path"]):
        raise RequestError('the path of the URL contains "..", %2E, %25 or a malformed escape')
    return Url(
        match["scheme"].lower(),
        match["authority"],
        _percent_encode(match["path"]) or "/",
        _percent_encode(match["query"] or ""),
    )


def refuse_url_secrets(text: str) -> None:
    """Raise RequestError if a URL in the text has a login or a query string. The message never quotes the URL."""
    for word in text.split():
        _, _, address = word.partition("://")
        if _has_credentials(address, re.split("[/?#]", address)[0]):
            raise RequestError(_NO_CREDENTIALS)
        if re.search(r"\?.*\w", address):
            raise RequestError(
                "a query string can hold a secret, and Slack commands are stored: remove it, or use the netdiag CLI"
            )


def hide_secrets(text: str) -> str:
    """A destination as it may be logged, even if it is not valid: without a login, query string or fragment."""
    scheme, separator, rest = text.partition("://") if is_url(text) else ("", "", text)
    authority = re.split("[/?#]", rest)[0]
    if _has_credentials(rest, authority):
        return f"{scheme}{separator}***"
    return scheme + separator + re.sub(r"(?s)[?#].*", HIDDEN_QUERY, rest)


def hide_queries(text: str) -> str:
    """Text from the inventory without the query string of any URL in it, even of one that lacks its scheme."""
    return _QUERY.sub(rf"\1{HIDDEN_QUERY}", hide_credentials(text))


def _has_credentials(text: str, authority: str) -> bool:
    """A password with a slash ends the authority early, and then looks like an invalid port."""
    invalid_port_match = re.fullmatch(r"[^\[:]*:(?![0-9]{1,5}$).*", authority)
    return "@" in authority or ("@" in text and invalid_port_match is not None)


def _percent_encode(text: str) -> str:
    return _UNSAFE_CHARACTER.sub(lambda character: quote(character[0], safe=""), text)
