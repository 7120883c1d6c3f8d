"""Masks the passwords, tokens and keys in lines of logs and configuration files.

A secret is recognized by the name before it, or by its form. Where that is ambiguous, too much is masked.
"""

import re
from collections.abc import Iterable, Iterator

from bot.core.url_credentials import HIDDEN, hide_credentials

_TELLING_WORD = (
    r"pass(?:w(?:or)?d|phrase|code)|(?<!by)pass(?![a-z])|(?<![a-z])(?:pw|auth|sid|pin|sig)s?(?![a-z])|masterauth|basic_?auth"
    r"|pwd|secret|token|keys?(?![a-z])|psk|credential|authorization|cookie|session_?id|sessid|signature|community"
)
_NAME = re.compile(rf"(?<![\w.-])[\w.-]{{0,64}}?(?:{_TELLING_WORD})[\w.-]{{0,64}}+", re.IGNORECASE)
_HARMLESS_NAME = re.compile(
    r"(?:proxy|fastcgi|uwsgi|scgi|grpc|memcached)_pass\w*|auth_(?:type|request|basic)|\w+_cache_key|keys_zone"
    r"|.*[_.-](?:file|path|dir|size|timeout|ttl|len|length)|(?:syn|tcp_syn)cookies?|auth[.]log",
    re.IGNORECASE,
)
_HARMLESS_VALUE = re.compile(r"""["']?(?:on|off|yes|no|true|false|none|null|\{|\$[a-z_]+|\*{3})["']?[;,]?""", re.I)
_SEPARATOR = re.compile(r"""(?:\\?["'\]])*\s*(=>|:=|[:=>])\s*|(?:\\?["'])?\s+""")
_QUOTED = re.compile(r"""\\".*?\\"|"(?:[^"\\]|\\.)*"|'[^']*'|(?:\\?"|').*""")
_LOGGED_VALUE = re.compile(r"\[[^\]]*\]|(?:(?:basic|bearer|digest|token)\s+)?\S+", re.IGNORECASE)
_HEADER_NAME = re.compile(r"cookie|authorization", re.IGNORECASE)
_PROSE = re.compile(
    r"(?:a|an|and|at|authentication|by|changed?|does|error|exchange|expired|fail(?:ed|ure)|file|for|from|has|in|invalid"
    r"|mismatch|missing|must|not|of|on|or|provided|refresh|rejected|request|required|the|to|too|verification|with)"
    r"[:,.]?(?!\S)",
    re.IGNORECASE,
)
_ERROR_MESSAGE = re.compile(r"Too many |No such |Permission denied|Connection (?:refused|reset|timed)|Invalid argument")
_COPULA = re.compile(r"(?:is|was)\s+", re.IGNORECASE)
_KEY_START = re.compile(r"-----BEGIN [\w ]*(?:PRIVATE KEY|Static key)[\w ]*-----")
_SECRET_FORMS = re.compile(
    r"""
      \beyJ[\w-]{5,}\.[\w.-]+                                   # a JSON Web Token
    | \b(?:xox[a-z]|xapp|glpat|sk|rk)[-_][\w-]{12,} | \b(?:gh[pousr]|github_pat)_\w{12,} | \b(?:AKIA|ASIA)[A-Z0-9]{16}\b
    | \$(?:\d[a-z]?|apr1|y|argon2\w*)\$\S+                      # a password's hash
    | \b[0-9a-f]{32,}\b
    | (?<=\bbearer\s)[\w.~+/=-]{6,}
    | (?<![^\s=,'"])[^\s:/=,'"]{1,200}:[^\s/]{1,200}(?=@[\w\[])  # a login without a scheme
    """,
    re.VERBOSE | re.IGNORECASE,
)
_RANDOM_CANDIDATE = re.compile(r"(?<![\w/+.-])[A-Za-z0-9+][A-Za-z0-9+/]{39,}={0,2}|[\w+-]{20,}={0,2}")
_CONFIG_FORMS = re.compile(
    r"(?<=\s)>[^\s=]\S+(?=\s|$)"  # a password in an ACL of Redis
    r"|(?<=\blogin=)\S+|(?<=\bmd5 )\S+|(?<=\bprivate: )\S+|(?<=\bshared: )\S+"
)


def mask_log_lines(lines: Iterable[str]) -> Iterator[str]:
    for line in _mask_key_blocks(lines):
        yield _mask_forms(_mask_logged_values(line))


def mask_config_lines(lines: Iterable[str]) -> Iterator[str]:
    """A secret may contain spaces and quotes, so the rest of its line is masked. In YAML, it can follow on others."""
    secret_indent = None
    follows_secret_name = False
    for line in _mask_key_blocks(lines):
        indent = len(line) - len(line.lstrip())
        if secret_indent is not None and (indent > secret_indent or not line.strip()):
            yield line[:indent] + HIDDEN
            continue
        if follows_secret_name and (value := re.match(r"\s*\"?value\"?:", line)):
            yield f"{value[0]} {HIDDEN}"
            continue
        masked_line = _mask_setting(line)
        follows_secret_name = bool(re.match(r"[\s-]*\"?(?:name|key)\"?:", line) and _NAME.search(line.split(":", 1)[1]))
        is_continued = line.rstrip().endswith((":", "|", "|-", ">", ">-", "\\", "=")) or masked_line != line
        secret_indent = indent if is_continued and next(_find_names(line), None) else None
        yield _mask_forms(_CONFIG_FORMS.sub(HIDDEN, masked_line))


def mask_variables(lines: Iterable[str]) -> Iterator[str]:
    """A proxy's login ends at the last "@", whatever it contains."""
    for line in lines:
        yield _mask_forms(re.sub(r"(?s)^(\w+=(?:[\w+]+://)?).*@", rf"\1{HIDDEN}@", line))


def _mask_key_blocks(lines: Iterable[str]) -> Iterator[str]:
    is_in_key = False
    for line in lines:
        if is_in_key:
            yield HIDDEN
        elif start := _KEY_START.search(line):
            is_in_key = True
            yield line[: start.start()] + HIDDEN
        else:
            yield line
        is_in_key = is_in_key and "-----END" not in line


def _find_names(line: str) -> Iterator[re.Match[str]]:
    """The names of secrets. A part of a path is none."""
    for name in _NAME.finditer(line):
        is_in_path = line[name.start() - 1 : name.start()] == "/" and not line.startswith("=", name.end())
        if not is_in_path and not _HARMLESS_NAME.fullmatch(name[0]):
            yield name


def _mask_setting(line: str) -> str:
    for name in _find_names(line):
        if separator := _SEPARATOR.match(line, name.end()):
            value = line[separator.end() :].strip()
            is_key_path = name[0].lower().endswith(("key", "file")) and re.fullmatch(r"/(?:etc|run|var|opt)/\S+", value)
            if value and not is_key_path and not _HARMLESS_VALUE.fullmatch(value):
                return line[: separator.end()] + HIDDEN
    return line


def _mask_logged_values(line: str) -> str:
    pieces, position = [], 0
    for name in _find_names(line):
        if name.start() >= position and (span := _find_logged_value(line, name)):
            pieces += [line[position : span[0]], HIDDEN]
            position = span[1]
    return "".join([*pieces, line[position:]])


def _find_logged_value(line: str, name: re.Match[str]) -> tuple[int, int] | None:
    separator = _SEPARATOR.match(line, name.end())
    if separator is None:
        return None
    start = separator.end()
    if _ERROR_MESSAGE.match(line, start):
        return None
    if not separator[1]:  # a sentence, such as "Failed password for root", or an option
        start = copula.end() if (copula := _COPULA.match(line, start)) else start
        if _PROSE.match(line, start):
            return None
    if value := _QUOTED.match(line, start):
        return value.span()
    if separator[1] == ":" and _HEADER_NAME.search(name[0]):  # its value has several words
        return start, len(line)
    value = _LOGGED_VALUE.match(line, start)
    return value.span() if value else None


def _mask_forms(line: str) -> str:
    return _RANDOM_CANDIDATE.sub(_mask_if_random, _SECRET_FORMS.sub(HIDDEN, hide_credentials(line)))


def _mask_if_random(word: re.Match[str]) -> str:
    """Generated keys mix digits and both cases. Names such as SSL_ERROR_want_read or shop-6d4cf56db6-x7k2p do not."""
    is_random = all(len(re.findall(characters, word[0])) > 1 for characters in ("[0-9]", "[a-z]", "[A-Z]"))
    return HIDDEN if is_random else word[0]
