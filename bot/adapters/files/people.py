"""Finds every reference to a user in the configuration files, and adds or removes users there."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from enum import Enum
from functools import partial
from pathlib import Path
from typing import Any, Final

from bot.adapters.files import alerts, on_call, policy, sweeps
from bot.adapters.files.protected_file import read_protected_file
from bot.adapters.files.source import find_file
from bot.adapters.files.strict_yaml import ValuePath, get_at
from bot.adapters.files.write_files import FileChange
from bot.adapters.files.yaml_text import CommentFilter, YamlText
from bot.core.errors import ConfigError, RequestError, format_valid_names
from bot.core.text import format_first_names, format_first_reasons

ANY: Final = None
PERSON: Final = "\0"


class OnRemoval(Enum):
    """What happens to a reference when its user is removed."""

    ENTRY = "it is about this person alone: it goes"
    MEMBER = "the name goes, or the successor takes its place"
    OWNER = "a successor takes its place"


@dataclass(frozen=True, slots=True)
class _ReferencePattern:
    """A path at which a file may name a user. Without its last `trailing_keys` keys, it is the whole entry."""

    path: tuple[str | None, ...]
    on_removal: OnRemoval
    description: str
    trailing_keys: int = 0


REFERENCE_PATTERNS: Final[Mapping[str, Sequence[_ReferencePattern]]] = {
    # Files that refer to policy.yaml come first, so that removing a user never leaves a dangling reference.
    sweeps.FILE: (
        _ReferencePattern(("defaults", "owner"), OnRemoval.OWNER, "default owner of sweeps"),
        _ReferencePattern(("sweeps", ANY, "owner"), OnRemoval.OWNER, "owner of sweep {}"),
    ),
    alerts.FILE: (
        _ReferencePattern(("owner",), OnRemoval.OWNER, "default owner of alert routes"),
        _ReferencePattern(("routes", ANY, "owner"), OnRemoval.OWNER, "owner of alert route {}"),
        _ReferencePattern(("default", "owner"), OnRemoval.OWNER, "owner of the default alert route"),
    ),
    on_call.FILE: (
        _ReferencePattern(("on_call", ANY, ANY, "people", ANY), OnRemoval.MEMBER, "on call for {}"),
        _ReferencePattern(("pagerduty", PERSON), OnRemoval.ENTRY, "a PagerDuty ID"),
    ),
    policy.FILE: (
        _ReferencePattern(("people", PERSON), OnRemoval.ENTRY, "a user in the policy"),
        _ReferencePattern(("groups", ANY, ANY), OnRemoval.MEMBER, "in group {}"),
        _ReferencePattern(
            ("assistants", "tokens", ANY, "person"), OnRemoval.ENTRY, "assistant token {}", trailing_keys=1
        ),
    ),
}


@dataclass(frozen=True, slots=True)
class UserReference:
    """A reference to a user. `at` is `file:line`."""

    file: str
    path: ValuePath
    on_removal: OnRemoval
    description: str
    at: str


class PeopleFiles:
    """The current content of the files that refer to users."""

    def __init__(self, directory: Path) -> None:
        """Raises ConfigError if a file is not valid YAML."""
        self.paths = {name: find_file(directory, name) for name in REFERENCE_PATTERNS}
        self._contents = {name: read_protected_file(path) for name, path in self.paths.items()}
        self.texts = {
            name: YamlText.read(content_and_hash[0], str(self.paths[name]))
            for name, content_and_hash in self._contents.items()
            if content_and_hash
        }
        self.documents = {name: text.document for name, text in self.texts.items()}

    @property
    def people(self) -> Mapping[str, Any]:
        return self._get_section("people")

    @property
    def groups(self) -> Mapping[str, Any]:
        return {name: members for name, members in self._get_section("groups").items() if isinstance(members, list)}

    def _get_section(self, name: str) -> Mapping[str, Any]:
        document = self.documents.get(policy.FILE)
        section = document.value.get(name) if document and isinstance(document.value, dict) else None
        return section if isinstance(section, dict) else {}

    def find(self, person: str) -> list[UserReference]:
        references = []
        for name, patterns in REFERENCE_PATTERNS.items():
            document = self.documents.get(name)
            if document is None:
                continue
            for pattern in patterns:
                for path in _find_matching_paths(document.value, pattern.path, person):
                    entry_path = path[: len(path) - pattern.trailing_keys]
                    description = pattern.description.format(_get_entry_name(document.value, pattern, entry_path))
                    location = str(document.locate(path))
                    references.append(UserReference(name, entry_path, pattern.on_removal, description, location))
        return references

    def remove(self, person: str, successor: str = "") -> list[FileChange]:
        """Remove a user, replacing them with `successor`. Raises RequestError for an unfilled role, or ConfigError."""
        self._check_files()
        references = self.find(person)
        self._check_names(person, successor, references)
        owned_roles = [
            f"{reference.description} ({reference.at})"
            for reference in references
            if reference.on_removal is OnRemoval.OWNER
        ]
        if owned_roles and not successor:
            successor_flags = [f"--successor {name}" for name in self.people if name != person]
            advice = (
                format_first_names(successor_flags) if successor_flags else "first add a user with `netdiag people add`"
            )
            raise RequestError(f"{person} is {format_first_reasons(owned_roles, 5)}. Specify a successor: {advice}")
        texts = dict(self.texts)
        is_comment_about_person = partial(_is_about, person, [name for name in self.people if name != person])
        for reference in reversed(references):  # keeps the indexes of earlier items valid
            texts[reference.file] = _update_reference(
                texts[reference.file], reference, successor, is_comment_about_person
            )
        return self._build_changes(
            texts, f"without {person}", "specify a replacement with --successor NAME, or fix the rule first"
        )

    def add(self, person: str, identities: Mapping[str, Sequence[str]], groups: Sequence[str]) -> list[FileChange]:
        """Add a user to the policy, or extend an existing one. Raises RequestError or ConfigError."""
        self._check_files()
        text = self.texts.get(policy.FILE)
        if text is None or not isinstance(text.document.value, dict):
            raise ConfigError(
                f"{self.paths[policy.FILE]}: there is no access policy yet: create one with `netdiag init`"
            )
        policy_groups = text.document.value.get("groups") or {}
        for group in groups:
            if group not in policy_groups:
                raise RequestError(f'group "{group}" is not in the policy{format_valid_names(policy_groups)}')
            if not isinstance(policy_groups[group], list):
                raise RequestError(f'group "{group}" is a Slack user group: add the user in Slack')
        if person not in self.people:
            text = text.add(("people",), {kind: _unwrap_single(ids) for kind, ids in identities.items() if ids}, person)
        else:
            text = _add_identities(text, person, identities)
        for group in groups:
            if person not in policy_groups[group]:
                text = text.add(("groups", group), person)
        return self._build_changes({**self.texts, policy.FILE: text}, f"with {person}", "check the arguments")

    def _check_files(self) -> None:
        try:
            _load(self.texts)
        except ConfigError as error:
            raise ConfigError(f"{error}\nfix this first; nothing was changed") from None

    def _check_names(self, person: str, successor: str, references: Sequence[UserReference]) -> None:
        if not references:
            raise RequestError(f'no file refers to "{person}"; see `netdiag people list`')
        if successor and successor == person:
            raise RequestError(f"{person} cannot be their own successor: pass another user to --successor")
        if successor and successor not in self.people:
            advice = "check the name, or add them first with `netdiag people add`"
            raise RequestError(f'the successor "{successor}" is not in the policy; {advice}')

    def _build_changes(self, texts: Mapping[str, YamlText], condition: str, advice: str) -> list[FileChange]:
        """Validate the edited files and return the changes. Raises RequestError if the result would be invalid."""
        changes = [
            FileChange(self.paths[name], self.texts[name].content, text.content)
            for name, text in texts.items()
            if text != self.texts[name]
        ]
        try:
            _load(texts)
        except ConfigError as error:
            raise RequestError(
                f"{condition} the configuration would be invalid:\n{error}\n{advice}; nothing was changed"
            ) from None
        return changes


def _load(texts: Mapping[str, YamlText]) -> None:
    """Parse the files as the bot does, except sweeps.yaml, where only checked names change. Raises ConfigError."""
    arguments = {name: (text.content, text.file, "") for name, text in texts.items()}
    if policy.FILE in arguments:
        rules = policy.read_policy(*arguments[policy.FILE])
        if on_call.FILE in arguments:
            on_call.read_on_call(*arguments[on_call.FILE], rules)
    if alerts.FILE in arguments:
        alerts.read_alerts(*arguments[alerts.FILE])


def _find_matching_paths(
    value: Any, pattern: Sequence[str | None], person: str, path: ValuePath = ()
) -> Iterator[ValuePath]:
    if not pattern:
        if value == person:
            yield path
        return
    first_key, *rest = pattern
    if first_key == PERSON:
        if isinstance(value, dict) and person in value:
            yield (*path, person)
        return
    if isinstance(value, dict):
        children = list(value.items())
    elif isinstance(value, list):
        children = list(enumerate(value))
    else:
        children = []
    for key, item in children:
        if first_key is ANY or key == first_key:
            yield from _find_matching_paths(item, rest, person, (*path, key))


def _get_entry_name(value: Any, pattern: _ReferencePattern, path: ValuePath) -> str:
    if ANY not in pattern.path:
        return ""
    wildcard_index = pattern.path.index(ANY)
    if isinstance(path[wildcard_index], str):
        return str(path[wildcard_index])
    list_item = get_at(value, path[: wildcard_index + 1])
    return str(list_item.get("name"))


def _is_about(person: str, others: Sequence[str], comment: str) -> bool:
    """Whether the comment starts with this user's name and mentions no other user."""
    if not re.match(rf"{re.escape(person)}\b", comment, re.IGNORECASE):
        return False
    return not any(re.search(rf"\b{re.escape(name)}\b", comment, re.IGNORECASE) for name in others)


def find_comments(changes: Sequence[FileChange], person: str) -> list[str]:
    mention_pattern = re.compile(rf"(?:^|\s)#.*\b{re.escape(person)}\b", re.IGNORECASE)
    return [
        f"{change.path}:{number}"
        for change in changes
        for number, line in enumerate(change.after.decode().splitlines(), 1)
        if mention_pattern.search(line)
    ]


def _update_reference(text: YamlText, reference: UserReference, successor: str, is_about: CommentFilter) -> YamlText:
    if reference.on_removal is OnRemoval.ENTRY:
        return text.remove(reference.path, is_about)
    if reference.on_removal is OnRemoval.OWNER:
        return text.replace(reference.path, successor)
    value = text.document.value
    path = reference.path
    if successor and successor not in get_at(value, path[:-1]):
        return text.replace(path, successor)
    if reference.file == on_call.FILE and len(get_at(value, path[:-1])) == 1:
        # Remove a level that would become empty, and a group that would have no levels.
        path = path[:2] if len(get_at(value, path[:2])) == 1 else path[:3]
    return text.remove(path, is_about)


def _unwrap_single(ids: Sequence[str]) -> Any:
    return ids[0] if len(ids) == 1 else list(ids)


def _add_identities(text: YamlText, person: str, identities: Mapping[str, Sequence[str]]) -> YamlText:
    existing = text.document.value["people"][person]
    for kind, ids in identities.items():
        raw_ids = existing.get(kind, [])
        existing_ids = [raw_ids] if isinstance(raw_ids, str) else raw_ids
        merged_ids = list(dict.fromkeys([*existing_ids, *ids]))
        path = ("people", person, kind)
        if merged_ids != existing_ids:
            if kind in existing:
                text = text.replace(path, _unwrap_single(merged_ids))
            else:
                text = text.add(path[:-1], _unwrap_single(merged_ids), kind)
    return text
