"""Selects the kernel settings and the configuration that can be compared between hosts and visits."""

import json
import zlib
from base64 import b64decode, b64encode
from collections import Counter
from collections.abc import Mapping
from datetime import datetime
from functools import lru_cache
from sys import intern
from typing import Any

COUNTER_KEYS = frozenset({"net.netfilter.nf_conntrack_count"})
"""Counters under `net.` that are not settings."""
MEMORY_DERIVED_KEYS = frozenset({"net.ipv4.tcp_mem", "net.ipv4.udp_mem"})
"""Settings that the kernel derives from the free memory at boot. Small differences mean nothing."""
MEMORY_DERIVED_TOLERANCE = 0.05

# Keys of `HostReport.config`: the namespaces' labels and skipped parts by id, as JSON, and the time of the reading.
NAMESPACES_KEY = "\tnamespaces"
SKIPPED_CONFIG_PARTS_KEY = "\tskipped"
TAKEN_KEY = "\ttaken"


def comparable_settings(netns: Mapping[str, Any], sysctl_net: Mapping[str, Any]) -> Mapping[str, str]:
    """The settings by `label key`. Unnamed namespaces are omitted, because they are replaced too often to compare."""
    settings: dict[str, str] = {}
    for inode, values in sysctl_net["namespaces"].items():
        namespace = netns["namespaces"].get(inode)
        if namespace is None or not _has_stable_name(namespace):
            continue
        settings |= {f"{namespace['label']} {key}": value for key, value in values.items() if key not in COUNTER_KEYS}
    return settings


def pack_config(netns: Mapping[str, Any], net_config: Mapping[str, Any], taken: datetime) -> Mapping[str, str]:
    """Return `HostReport.config`: each part as `label<TAB>part`, and tuning as in `comparable_settings`."""
    labels_by_inode = {inode: namespace["label"] for inode, namespace in netns["namespaces"].items()}
    duplicate_labels = [
        namespace_label for namespace_label, count in Counter(labels_by_inode.values()).items() if count > 1
    ]
    config = {NAMESPACES_KEY: json.dumps(labels_by_inode), TAKEN_KEY: taken.isoformat()}
    if skipped_parts := net_config.get("skipped"):
        config[SKIPPED_CONFIG_PARTS_KEY] = json.dumps(skipped_parts)
    for inode, parts in net_config["namespaces"].items():
        namespace_label = labels_by_inode.get(inode)
        if namespace_label and namespace_label not in duplicate_labels:
            config |= {
                f"{namespace_label}\t{name}": _compress(json.dumps(part))
                for name, part in parts.items()
                if name != "tuning"
            }
            config |= {
                intern(f"{namespace_label} {key}"): intern(value) for key, value in parts.get("tuning", {}).items()
            }
    return config


@lru_cache(256)  # a sweep holds the reports of all hosts, and most have the same sysctls and firewall
def _compress(text: str) -> str:
    return b64encode(zlib.compress(text.encode())).decode()


def list_namespaces(config: Mapping[str, str]) -> dict[str, str]:
    return dict(json.loads(config.get(NAMESPACES_KEY, "{}")))


def unpack_part(packed: str) -> dict[str, str]:
    return dict(json.loads(zlib.decompress(b64decode(packed))))


def _has_stable_name(namespace: Mapping[str, Any]) -> bool:
    """Whether the namespace keeps its name after a restart: the host's own, a service's, or that of a named pod."""
    namespace_label = namespace["label"]
    if namespace["host"]:
        return True
    if namespace_label and namespace_label == namespace["unit"]:
        return True
    return namespace_label == namespace["pod"] and "/" in namespace_label


def is_same_value(key: str, one: str, other: str) -> bool:
    """Whether two values of a setting are equal, or close enough for a setting that the kernel derives from memory."""
    if one == other:
        return True
    pairs = list(zip(one.split(), other.split(), strict=False))
    is_memory_derived = key.rpartition(" ")[2] in MEMORY_DERIVED_KEYS and len(one.split()) == len(other.split())
    if not is_memory_derived or not all(a.isdecimal() and b.isdecimal() for a, b in pairs):
        return False
    return all(abs(int(a) - int(b)) <= MEMORY_DERIVED_TOLERANCE * max(int(a), int(b)) for a, b in pairs)
