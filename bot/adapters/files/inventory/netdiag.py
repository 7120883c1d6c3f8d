"""Reads netdiag's own `hosts.yaml`, where hosts override groups and groups override the defaults."""

from collections import defaultdict
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from bot.adapters.files.inventory import clusters
from bot.adapters.files.inventory.draft import FIELDS, GroupDraft, HostDraft, InventoryDraft, RawValue
from bot.adapters.files.strict_yaml import Document
from bot.core.errors import ConfigError, suggest_name

SECTIONS = ("defaults", "hosts", "groups", "expect")
_ALL_SECTIONS = (*SECTIONS, "labels", clusters.SECTION)
_SHARED_FIELDS = FIELDS.keys() - {"address", "recording"}


def read(document: Document, directory: Path) -> InventoryDraft:
    draft = InventoryDraft(directory)
    sections = _get_mapping(draft, document, ())
    for key in sections:
        if key not in _ALL_SECTIONS:
            draft.add_problem(document.locate((key,)), f'unknown key "{key}"{suggest_name(key, _ALL_SECTIONS)}')
    defaults = _read_settings(draft, document, ("defaults",), "defaults", ())
    host_settings: dict[str, dict[str, RawValue]] = {}
    for name in _get_mapping(draft, document, ("hosts",)):
        with draft.track_problems(name):
            host_settings[name] = _read_settings(draft, document, ("hosts", name), "", ("expect",))
    inherited_by_host: dict[str, dict[str, RawValue]] = defaultdict(
        defaults.copy
    )  # only for hosts whose groups have settings
    for group in _get_mapping(draft, document, ("groups",)):
        _read_group(draft, document, group, host_settings, inherited_by_host)
    locations = document.list_locations(("hosts",))
    for name, raw in host_settings.items():
        inherited_settings = inherited_by_host.get(name, defaults)
        labels = _merge_labels(inherited_settings.get("labels"), raw.get("labels"))
        draft.hosts[name] = HostDraft(
            locations[name], {**inherited_settings, **raw, **labels} if inherited_settings else raw
        )
        if _get_value(document, ("hosts", name, "expect")) is not None:
            with draft.track_problems(name):
                _read_expected(draft, document, ("hosts", name), "host")
    for label in _get_mapping(draft, document, ("labels",)):
        _read_label(draft, document, label)
    if clusters.SECTION in sections:
        clusters.read_clusters(draft, document, sections[clusters.SECTION])
    draft.expect = _get_mapping(draft, document, ("expect",))
    draft.expect_at = document.locate(("expect",))
    draft.locate_expect = lambda at: document.locate(("expect", *at))
    return draft


def _read_group(
    draft: InventoryDraft,
    document: Document,
    group: str,
    host_settings: Mapping[str, Mapping[str, RawValue]],
    inherited_by_host: Mapping[str, dict[str, RawValue]],
) -> None:
    path: tuple[str, ...] = ("groups", group)
    body = _get_value(document, path)
    if isinstance(body, list):
        hosts_path = path
        names = body
        settings = dict[str, RawValue]()
    else:
        settings = _read_settings(draft, document, path, f"group {group}", ("hosts", "expect"))
        _read_expected(draft, document, path, "group")
        hosts_path = (*path, "hosts")
        names = _get_value(document, hosts_path) or []
    if not isinstance(names, list) or not all(isinstance(name, str) for name in names):
        draft.add_problem(document.locate(hosts_path), f'group "{group}": hosts must be a list of host names')
        names = []
    locations = document.list_locations(hosts_path)
    members = {name: locations[index] for index, name in enumerate(names)}
    draft.groups[group] = GroupDraft(document.locate(path), members)
    for name in names:
        if name in host_settings:
            for key, raw in settings.items():
                previous_value = inherited_by_host[name].get(key)
                has_conflict = (
                    previous_value is not None
                    and previous_value.inherited_from.startswith("group ")
                    and previous_value.value != raw.value
                )
                if has_conflict and key not in host_settings[name] and key != "labels":
                    assert previous_value is not None
                    draft.add_problem(
                        raw.location,
                        f'{key} of host "{name}" differs in {previous_value.inherited_from}; set it on the host',
                    )
                labels = _merge_labels(previous_value, raw) if key == "labels" else {}
                inherited_by_host[name].update({key: raw, **labels})


def _read_label(draft: InventoryDraft, document: Document, label: str) -> None:
    path = ("labels", label)
    if "=" not in label:
        draft.add_problem(document.locate(path), f'"{label}" must be a label with its value, such as role=web')
    for key in _get_mapping(draft, document, path):
        if key != "expect":
            message = f'unknown key "{key}": a label supports only `expect`'
            draft.add_problem(document.locate((*path, key)), message)
    _read_expected(draft, document, path, "label")


def _read_expected(draft: InventoryDraft, document: Document, path: tuple[str, ...], kind: str) -> None:
    section = _get_mapping(draft, document, (*path, "expect"))
    try:
        draft.add_expect(kind, path[-1], section, lambda key: document.locate((*path, "expect", key)))
    except ConfigError as error:
        draft.problems += error.lines


def _merge_labels(base: RawValue | None, override: RawValue | None) -> dict[str, RawValue]:
    if base is None or override is None or not isinstance(base.value, dict) or not isinstance(override.value, dict):
        return {}
    return {"labels": RawValue({**base.value, **override.value}, override.location, override.inherited_from)}


def _read_settings(
    draft: InventoryDraft, document: Document, path: tuple[str, ...], inherited_from: str, extra_keys: tuple[str, ...]
) -> dict[str, RawValue]:
    valid_keys = _SHARED_FIELDS if inherited_from else FIELDS.keys()
    raw = {}
    locations = document.list_locations(path)
    for key, value in _get_mapping(draft, document, path).items():
        location = locations[key]
        if key in valid_keys:
            raw[key] = RawValue(value, location, inherited_from)
        elif key == "expect" and key not in extra_keys:
            draft.add_problem(
                location, "`expect` belongs at the top level, not under `defaults`; there it applies to all hosts"
            )
        elif key not in extra_keys:
            draft.add_problem(location, f'unknown key "{key}"{suggest_name(key, (*valid_keys, *extra_keys))}')
    return raw


def _get_mapping(draft: InventoryDraft, document: Document, path: tuple[str, ...]) -> dict[str, Any]:
    value = _get_value(document, path)
    if isinstance(value, dict):
        return value
    if value is not None:
        subject = f'"{path[-1]}"' if path else "the inventory"
        draft.add_problem(document.locate(path), f"{subject} must be a mapping (key: value), not {value!r}"[:300])
    return {}


def _get_value(document: Document, path: tuple[str, ...]) -> Any:
    value = document.value
    for key in path:
        value = value.get(key) if isinstance(value, dict) else None
    return value
