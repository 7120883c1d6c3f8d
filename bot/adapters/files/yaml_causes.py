"""Explains YAML syntax errors in terms of the author's mistake. The parser only reports what it expected."""

import re
from collections.abc import Iterator, Sequence

import yaml

_KEY = re.compile(r"^(?P<indent>[ ]*(?:- +)*)(?P<key>[\w.-]+|\"[^\"]*\"|'[^']*'):(?:\s+(?P<value>\S.*))?$")
_BLANK_OR_COMMENT = re.compile(r"\s*(?:#|$)")
_QUOTE = re.compile(r"\"(?:\\.|[^\"\\])*(?P<double>\"|$)|'(?:''|[^'])*(?P<single>'|$)")
_INDICATOR = re.compile(r"[@`%]|[&*](?!\w+\s*$)|[|>](?![\d+-]{0,2}\s*(?:#.*)?$)")
"""Characters that cannot start an unquoted string. Well-formed aliases and anchors get their own error."""
_QUOTING_ADVICE = "put the whole value in single quotes ('), and double any single quote inside it"
_ITEM = re.compile(r"(?<![\w.-])([\w.-]+):\s+(?=\S)")
_NEXT_ITEM = re.compile(r",\s+[\w.-]+:(?:\s|$)")
_TAG_ALONE = re.compile(r"!!|![\w-]+(?:\s|$)")
_BRACKET_DEPTHS = {"{": 1, "[": 1, "}": -1, "]": -1}
_MAX_QUOTED_LENGTH = 80
_EXPLANATIONS_BY_FRAGMENT = (
    ("unexpected end of stream", _UNCLOSED_QUOTE := "the string that starts here has no closing quote"),
    ("unknown escape", "a backslash in double quotes starts an escape sequence: use single quotes (')"),
    ("sequence entries are not allowed", 'list items must start on the next line, each with "- "'),
)
_MAX_LOOKBACK_LINES = 60


def explain_cause(error: yaml.MarkedYAMLError, lines: Sequence[str]) -> tuple[int, str] | None:
    """The zero-based line that caused an error, and an explanation. None if the mistake is not a known one."""
    return next(((line, cause) for line, cause in _list_causes(error, lines) if cause), None)


def explain_tag(tag: str, line: str) -> str:
    match = _KEY.match(line.rstrip())
    value = (match["value"] or "") if match else ""
    if not value.startswith("!"):
        return f"tags ({tag}) are not supported; use plain data or a quoted string"
    if _TAG_ALONE.match(value):
        return f"tags ({tag}) are not supported; use plain data, or if it is a string, {_suggest_quoting(value)}"
    return _explain_indicator(value)


def _list_causes(error: yaml.MarkedYAMLError, lines: Sequence[str]) -> Iterator[tuple[int, str]]:
    """Candidate explanations, most certain first."""
    mark = error.problem_mark or error.context_mark
    problem = error.problem or ""
    context = error.context or ""
    if mark is None or not lines:
        return
    error_line = min(mark.line, len(lines) - 1)
    start_line = error.context_mark.line if error.context_mark and "scanning" in context else error_line
    yield from ((start_line, cause) for fragment, cause in _EXPLANATIONS_BY_FRAGMENT if fragment in problem)
    if "flow" in context:  # the opening brace may be several lines above
        yield error_line, _explain_item(f"{{{lines[error_line].strip()}")
    yield start_line, _explain_line(lines[start_line])
    yield error_line, _explain_line(lines[error_line])
    yield from (
        (line, _UNCLOSED_QUOTE)
        for line in range(error_line - 1, max(error_line - _MAX_LOOKBACK_LINES, -1), -1)
        if _quote_ends_at(lines, line, error_line)
    )
    if error.context_mark and "flow" in context:
        opening, closing = "[]" if "sequence" in context else "{}"
        yield (
            error.context_mark.line,
            f'"{opening}" has no closing "{closing}", or a comma is missing between its items',
        )
    yield start_line, _explain_indentation(lines, start_line)
    if start_line and _indent_width(lines[start_line - 1]) == _indent_width(lines[start_line]):
        # The parser joins a line without a colon to the next one.
        yield start_line - 1, _explain_indentation(lines, start_line - 1)


def _indent_width(line: str) -> int:
    return len(line) - len(line.lstrip(" "))


def _key_column(line: str) -> int:
    """The indentation, including the dashes of list items."""
    return len(line) - len(re.sub(r"^[ ]*(?:- +)*", "", line))


def _explain_line(line: str) -> str:
    match = _KEY.match(line.rstrip())
    if match:
        value = match["value"] or ""
        checks = (_explain_quote, _explain_indicator, _explain_flow, _explain_item, _explain_colon)
        return next((cause for check in checks if (cause := check(value))), "")
    if line.strip().startswith("- {"):
        return _explain_item(line.strip().removeprefix("- "))
    key, colon, rest = line.strip().partition(":")
    lacks_space = colon and re.fullmatch(r"[\w-]+", key) and rest[:1].strip() and not rest.startswith("//")
    return f'a space is missing after the colon: "{key}: …"' if lacks_space else ""


def _explain_quote(value: str) -> str:
    """Detect text after a closing quote. An unterminated string may legally continue on the next line."""
    match = _QUOTE.match(value)
    if match and (match["double"] or match["single"]):
        rest = value[match.end() :].strip()
    else:
        rest = ""
    if not rest or rest.startswith("#"):
        return ""
    return f"the value ends at its second quote, but the line continues: {_QUOTING_ADVICE}"


def _explain_indicator(value: str) -> str:
    if value.startswith("!"):
        return f'"!" starts a YAML tag: {_suggest_quoting(value)}'
    if _INDICATOR.match(value):
        return f'an unquoted string cannot start with "{value[0]}": {_suggest_quoting(value)}'
    return ""


def _explain_flow(value: str) -> str:
    rest = _after_flow(value) if value[:1] in {"{", "["} else None
    if rest and rest.strip():
        return f'a string that starts with "{value[0]}" needs quotes: {_suggest_quoting(value)}'
    return ""


def _explain_item(value: str) -> str:
    if value[:1] not in {"{", "["}:
        return ""
    # Mask quoted text, so that its punctuation is not mistaken for syntax.
    masked_chars = ['"'] * len(value)
    for index, char in _iter_unquoted_characters(value):
        masked_chars[index] = char
    masked_text = "".join(masked_chars)
    for match in _ITEM.finditer(masked_text):
        text = value[match.end() : _find_end_of_item(masked_text, match.end())].strip()
        if cause := _explain_quote(text) or _explain_indicator(text) or _explain_flow(text):
            return cause
        special_char = None if text[:1] in set("{[\"'") else re.search(r"[\[\]{},]|:(?=\s|$)", text)
        if special_char:
            return (
                f'a string containing "{special_char[0]}" needs quotes here: {_suggest_quoting(text, f"{match[1]}: ")}'
            )
    return ""


def _find_end_of_item(masked_text: str, begin: int) -> int:
    depth = 0
    for index in range(begin, len(masked_text)):
        if depth == 0 and (masked_text[index] in "}]" or _NEXT_ITEM.match(masked_text, index)):
            return index
        depth += _BRACKET_DEPTHS.get(masked_text[index], 0)
    return len(masked_text)


def _explain_colon(value: str) -> str:
    if value.startswith(("{", "[", '"', "'")):
        return ""
    without_comment = re.sub(r"\s#.*", "", value)
    if re.search(r":(\s|$)", without_comment):
        return f'": " in an unquoted string starts a new key: {_suggest_quoting(value)}'
    return ""


def _suggest_quoting(value: str, key: str = "") -> str:
    escaped_value = value.replace("'", "''")
    return f"write {key}'{escaped_value}'" if len(value) <= _MAX_QUOTED_LENGTH else _QUOTING_ADVICE


def _after_flow(value: str) -> str | None:
    depth = 0
    for index, char in _iter_unquoted_characters(value):
        depth += _BRACKET_DEPTHS.get(char, 0)
        if depth == 0:
            return re.sub(r"^\s+#.*", "", value[index + 1 :])
    return None


def _iter_unquoted_characters(value: str) -> Iterator[tuple[int, str]]:
    index = 0
    while index < len(value):
        opens_quote = value[index] in "\"'" and value[index - 1 : index] in {"", " ", "{", "[", ","}
        if opens_quote and (match := _QUOTE.match(value, index)):
            index = match.end()
            continue
        yield index, value[index]
        index += 1


def _quote_ends_at(lines: Sequence[str], begin: int, error_line: int) -> bool:
    """Whether a quoted string opens on line `begin` and the next matching quote is on line `error_line`."""
    match = _KEY.match(lines[begin].rstrip())
    value = (match["value"] or "") if match else ""
    if value[:1] not in {'"', "'"}:
        return False
    quoted = _QUOTE.match(value)
    if quoted is None or quoted["double"] or quoted["single"]:
        return False
    return next((line for line in range(begin + 1, len(lines)) if value[0] in lines[line]), len(lines)) == error_line


def _explain_indentation(lines: Sequence[str], error_line: int) -> str:
    content = lines[error_line].strip()
    is_item = content.startswith("- ")
    if not is_item and not _KEY.match(lines[error_line].rstrip()):
        if re.match(r"[^\w\s#\"'-]", content):
            return f'a line cannot start with "{content[0]}"'
        if re.match(r"\w", content):
            return 'expected "key: value", or "- " before a list item'
        return ""
    previous_lines = [line for line in lines[:error_line] if not _BLANK_OR_COMMENT.match(line)]
    if is_item:
        previous_lines = [line for line in previous_lines if line.strip().startswith("- ")]
    if not previous_lines:
        return ""
    find_column = _indent_width if is_item else _key_column
    column = find_column(lines[error_line])
    previous_column = find_column(previous_lines[-1])
    if column == previous_column:
        return ""
    kind = "item" if is_item else "key"
    side = "right" if column > previous_column else "left"
    return f"this {kind} starts further {side} than the one above: sibling {kind}s must have the same indentation"
