"""Describes what `diff` could not compare, so that no difference is mistaken for no change."""

import json
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime

from bot.core.diagnosis.kernel_settings import SKIPPED_CONFIG_PARTS_KEY, list_namespaces
from bot.core.text import format_first_names
from bot.core.trends.config_changes import DEFAULT_ROUTES_SUFFIX, ConfigChange
from bot.core.trends.history import KernelSetting


def describe_unread_parts(config: Mapping[str, str]) -> Iterator[str]:
    """What is missing from a reading of all namespaces."""
    labels_by_netns = list_namespaces(config)
    read_labels = {key.partition("\t")[0] for key in config}
    if unread_labels := sorted(set(labels_by_netns.values()) - read_labels):
        yield (
            f"not compared, because they were not read or their name is not unique: {format_first_names(unread_labels)}"
        )
    skipped_parts: list[str] = []
    for netns, parts in json.loads(config.get(SKIPPED_CONFIG_PARTS_KEY, "{}")).items():
        for part in parts:
            if not part.endswith(DEFAULT_ROUTES_SUFFIX):
                default_routes_were_read = part.endswith(" route") and part + DEFAULT_ROUTES_SUFFIX not in parts
                name = f"{part}s other than the default routes" if default_routes_were_read else part
                skipped_parts.append(_format_part(labels_by_netns.get(netns, netns), name))
    if skipped_parts:
        yield f"not compared, because they are too large or could not be listed: {format_first_names(skipped_parts)}"


def describe_new_parts(
    stored: Sequence[KernelSetting], changes: Sequence[ConfigChange], since: datetime
) -> Iterator[str]:
    """What was first read after `since`: it was stored later than that, and not because it changed."""
    changed_parts = {(change.namespace, change.part) for change in changes}
    # An interface that is added or removed changes most parts of its namespace, but is listed as one change.
    with_interface_changes = {change.namespace for change in changes if change.part == "interface"}
    labels_with_snapshot: set[str] = set()
    new_parts_by_label: dict[str, list[str]] = {}
    for entry in stored:
        namespace_label, is_part, part = entry.key.partition("\t")
        if not is_part or part.endswith(DEFAULT_ROUTES_SUFFIX):
            continue
        if (
            entry.since <= since
            or (namespace_label, part) in changed_parts
            or namespace_label in with_interface_changes
        ):
            labels_with_snapshot.add(namespace_label)
        else:
            new_parts_by_label.setdefault(namespace_label, []).append(part)
    names = [namespace_label for namespace_label in new_parts_by_label if namespace_label not in labels_with_snapshot]
    for namespace_label, parts in new_parts_by_label.items():
        if namespace_label in labels_with_snapshot:
            names += [_format_part(namespace_label, part) for part in parts]
    if names:
        yield f"no snapshot from the start of the period: {format_first_names(names)}"


def _format_part(label: str, part: str) -> str:
    return part if label == "host" else f"{part} in {label}"
