"""Computes the fingerprint of a finding, which identifies the same fault from visit to visit."""

import hashlib
import json
from collections.abc import Mapping
from typing import Any

VOLATILE_KEYS = frozenset({"pid", "inode"})
"""Scope keys that change with a restart. They are displayed, but are not part of the fingerprint."""

_write_json = json.JSONEncoder(sort_keys=True, separators=(",", ":")).encode


def stable_scope(scope: Mapping[str, Any]) -> dict[str, Any]:
    return {key: value for key, value in scope.items() if key not in VOLATILE_KEYS}


def compute_fingerprint(playbook: str, name: str, host: str, scope: Mapping[str, Any]) -> str:
    """16 hex digits. The same fault in the same place has the same fingerprint, also after a restart."""
    canonical = _write_json([playbook, name, host, stable_scope(scope)])
    return hashlib.sha256(canonical.encode("utf-8", "backslashreplace")).hexdigest()[:16]


def scopes_agree(cause: Mapping[str, Any], symptom: Mapping[str, Any]) -> bool:
    """Whether two scopes agree in the keys they share: a listener's overflow explains the drops of its namespace."""
    shared_keys = (cause.keys() & symptom.keys()) - VOLATILE_KEYS
    return all(cause[key] == symptom[key] for key in shared_keys)
