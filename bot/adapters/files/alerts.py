"""Reads alert routes from `alerts.yaml`. Without the file, alerts are rejected."""

import os
import re
from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass
from pathlib import Path

from pydantic import Field

from bot.adapters.files import strict_yaml
from bot.adapters.files.source import NO_FILE, ConfigFile
from bot.adapters.files.strict_yaml import Document, format_scalar
from bot.adapters.files.times import WrittenDuration, read_duration
from bot.adapters.files.validate import FileModel, validate_document
from bot.core.alert.route import LABEL_PLACEHOLDER, AlertRoute, AlertRouting, LabelMatch
from bot.core.cel.regex import Pattern
from bot.core.errors import ConfigError, Location, suggest_name
from bot.core.people import explain_unknown_person

FILE = "alerts.yaml"
DEFAULT = "default"
_CHANNEL = re.compile(r"[CGD][A-Z0-9]{2,}")
_LABEL = re.compile(r"[A-Za-z_][A-Za-z0-9_]*")


class _RouteTarget(FileModel):
    host: str = Field(default="{instance}", min_length=1, max_length=300)
    by: str = ""
    playbooks: list[str] = Field(default_factory=list)
    params: dict[str, str | int | float | bool] = Field(default_factory=dict)
    channel: str = ""
    owner: str = ""
    diagnose: bool = True


class _RouteEntry(_RouteTarget):
    name: str = Field(min_length=1, max_length=60, pattern=r"^[A-Za-z0-9][A-Za-z0-9._-]*$")
    match: dict[str, str | int | float | bool] = Field(default_factory=dict)
    match_re: dict[str, str] = Field(default_factory=dict)


class _AlertsFile(FileModel):
    channel: str = ""
    owner: str = ""
    messages_per_hour: int = Field(default=20, ge=1, le=1_000)
    diagnoses_per_hour: int = Field(default=60, ge=0, le=10_000)
    hosts_at_once: int = Field(default=10, ge=1, le=200)
    again: WrittenDuration = "15m"
    repeat_interval: WrittenDuration = "4h"
    routes: list[_RouteEntry] = Field(default_factory=list, max_length=500)
    default: _RouteTarget | None = None


@dataclass(frozen=True, slots=True)
class AlertReferences:
    """The names that `alerts.yaml` may refer to: people in the access policy, and playbooks."""

    people: Collection[str] = ()
    playbooks: Collection[str] = ()


class FileAlerts(ConfigFile[AlertRouting]):
    """Provides the alert routes from `alerts.yaml`."""

    name = "alerts"

    def __init__(self, directory: Path) -> None:
        super().__init__(directory, FILE, AlertRouting())

    @property
    def exists(self) -> bool:
        """Whether the file exists or is still loaded: it may be missing briefly while it is replaced."""
        return any(os.path.exists(file) for file in self.files()) or self.version() != NO_FILE

    def routing(self) -> AlertRouting:
        """The active routes, or none without a file. Raises ConfigError if the file was never valid."""
        routing = self.current()
        if self.load_error is not None and self.loaded_at is None:
            raise self.load_error
        return routing

    def _open(self) -> tuple[str, Callable[[], AlertRouting]]:
        file, content, version = self._read_file()
        return version, lambda: read_alerts(content, str(file), version)


def read_alerts(content: bytes, file: str, version: str) -> AlertRouting:
    """Parse the content of `alerts.yaml`. Raises ConfigError with one line per error."""
    document = strict_yaml.load(content, file)
    if not document.value:
        return AlertRouting(version=version)
    parsed = validate_document(_AlertsFile, document)
    problems = [*_check_routes(document, parsed), *_check_route_names(document, parsed)]
    cooldown_seconds = read_duration(parsed.again)
    repeat_seconds = read_duration(parsed.repeat_interval) or None
    for key, seconds in (("again", cooldown_seconds), ("repeat_interval", repeat_seconds)):
        if seconds is None:
            problems.append(
                (document.locate((key,)), f'{key}: "{getattr(parsed, key)}" is not a duration; use 15m or 1h')
            )
    routes = [_convert_route(document, index, parsed, problems) for index in range(len(parsed.routes))]
    if problems or cooldown_seconds is None or repeat_seconds is None:
        raise ConfigError(
            *(f"{location}: {message}" for location, message in sorted(problems, key=lambda item: item[0].line))
        )
    if parsed.default is not None:
        routes.append(_build_route(parsed, parsed.default, DEFAULT, (), str(document.locate(("default",)))))
    return AlertRouting(
        routes=tuple(routes),
        messages_per_hour=parsed.messages_per_hour,
        diagnoses_per_hour=parsed.diagnoses_per_hour,
        hosts_at_once=parsed.hosts_at_once,
        cooldown_seconds=cooldown_seconds,
        version=version,
        repeat_interval=repeat_seconds,
    )


def find_unknown_names(routing: AlertRouting, references: AlertReferences) -> Iterator[str]:
    for route in routing.routes:
        if route.owner and route.owner not in references.people:
            yield f"{route.location}: route {route.name}: {explain_unknown_person(route.owner)}"
        for name in route.playbooks:
            if name not in references.playbooks:
                yield (
                    f"{route.location}: route {route.name}: "
                    f'no playbook "{name}"{suggest_name(name, references.playbooks)}'
                )


def _check_routes(document: Document, parsed: _AlertsFile) -> Iterator[tuple[Location, str]]:
    entries = [(("routes", index), route) for index, route in enumerate(parsed.routes)]
    defaults = [(("default",), parsed.default)] if parsed.default else []
    for path, target in [*entries, *defaults]:
        location = document.locate(path)
        if not (target.channel or parsed.channel):
            yield location, "no channel for the results; set `channel` here or at the top level"
        if target.by and not LABEL_PLACEHOLDER.search(target.host):
            yield location, f'host: "{target.host}" contains no alert label; use "{{instance}}"'
        literal_text = LABEL_PLACEHOLDER.sub("", target.host)
        if "{" in literal_text or "}" in literal_text:
            yield location, f'host: "{target.host}" has an unmatched brace; write a label as "{{instance}}"'
    for path, channel in [((), parsed.channel), *((path, target.channel) for path, target in entries)]:
        if channel and not _CHANNEL.fullmatch(channel):
            location = document.locate((*path, "channel"))
            yield location, f'"{channel}" is not a channel ID; use one like C024BE91L, from the channel details'


def _check_route_names(document: Document, parsed: _AlertsFile) -> Iterator[tuple[Location, str]]:
    first_index_by_name: dict[str, int] = {}
    for index, route in enumerate(parsed.routes):
        location = document.locate(("routes", index))
        if route.name == DEFAULT:
            yield location, f"a route cannot be named {DEFAULT}; use the top-level key `{DEFAULT}`"
        if first_index_by_name.setdefault(route.name, index) != index:
            line = document.locate(("routes", first_index_by_name[route.name])).line
            yield location, f"route {route.name} is defined twice (first on line {line}); rename one"
        if not route.match and not route.match_re:
            yield location, f"route {route.name} has no `match`; use `{DEFAULT}` for all other alerts"
        for key in ("match", "match_re"):
            for label in getattr(route, key):
                if not _LABEL.fullmatch(label):
                    yield document.locate(("routes", index, key, label)), f'"{label}" is not a valid label name'


def _convert_route(
    document: Document, index: int, parsed: _AlertsFile, problems: list[tuple[Location, str]]
) -> AlertRoute:
    route = parsed.routes[index]
    label_matchers = [LabelMatch(label, format_scalar(value)) for label, value in route.match.items()]
    for label, source in route.match_re.items():
        try:
            label_matchers.append(LabelMatch(label, pattern=Pattern.parse(source)))
        except ValueError as error:
            location = document.locate(("routes", index, "match_re", label))
            problems.append((location, f"{label}: invalid pattern: {error}; the syntax is RE2"))
    return _build_route(parsed, route, route.name, tuple(label_matchers), str(document.locate(("routes", index))))


def _build_route(
    parsed: _AlertsFile, target: _RouteTarget, name: str, match: tuple[LabelMatch, ...], location: str
) -> AlertRoute:
    return AlertRoute(
        name=name,
        match=match,
        host=target.host,
        inventory_label=target.by,
        playbooks=tuple(target.playbooks),
        params={key: format_scalar(value) for key, value in target.params.items()},
        channel=target.channel or parsed.channel,
        owner=target.owner or parsed.owner,
        diagnose=target.diagnose,
        location=location,
    )
