"""Defines the entries of the audit log, and the hash chain that links them.

    hash = SHA-256(domain || epoch || seq || prev || body)      each part but the body ends with a line feed

`encode_event` is the event as RFC 8785 JSON. `domain` holds the name and version of the format, so that no other signed
or hashed text can pass for an entry. `epoch` is a UUID created with the log, so that no entry fits another log. Entries
are stored as the exact bytes that were hashed.
"""

import hashlib
import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

from bot.core.canonical_json import write_canonical_json

ENTRY_DOMAIN = "netdiag.audit/1"
HEAD_DOMAIN = "netdiag.audit-head/1"
_MAX_SAFE_INTEGER = 2**53 - 1


@dataclass(frozen=True, slots=True)
class AuditEvent:
    """A past-tense event such as `ChangeApproved`. `actor` is an `Actor.key`, `at` RFC 3339 UTC, and `data` JSON."""

    kind: str
    actor: str
    at: str
    change: str | None = None
    data: Mapping[str, Any] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class AuditEntry:
    """One entry of the chain: number from 1, hash of the previous entry, exact bytes of the body, own hash."""

    seq: int
    prev: str
    body: bytes
    hash: str
    epoch: str = ""

    def event(self) -> AuditEvent:
        """The logged event. Raises ValueError if the bytes are not an event (a tampered entry)."""
        body = json.loads(self.body)
        if not isinstance(body, dict) or not isinstance(body.get("data"), dict):
            raise ValueError(f"entry {self.seq} is not an event")  # noqa: TRY004 - every bad entry raises the same error
        return AuditEvent(str(body["kind"]), str(body["actor"]), str(body["at"]), body.get("change"), body["data"])


@dataclass(frozen=True, slots=True)
class ChainHead:
    """A checkpoint: the end of the chain at one moment, signed (Ed25519, hex) and anchored outside the store."""

    epoch: str
    seq: int
    hash: str
    signature: str = ""

    def signed_bytes(self) -> bytes:
        return "\n".join((HEAD_DOMAIN, self.epoch, str(self.seq), self.hash)).encode()

    def format_line(self) -> str:
        return f"{HEAD_DOMAIN} {self.epoch} {self.seq} {self.hash} {self.signature or '-'}"


def encode_event(event: AuditEvent) -> bytes:
    """An event as RFC 8785 JSON. Raises ValueError for values that JSON cannot hold (NaN, objects)."""
    document = {"kind": event.kind, "actor": event.actor, "at": event.at, "change": event.change, "data": event.data}
    return write_canonical_json(_to_json_value(document))


def _to_json_value(value: Any) -> Any:
    if isinstance(value, Mapping):
        return {str(key): _to_json_value(item) for key, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [_to_json_value(item) for item in value]
    if isinstance(value, int) and not isinstance(value, bool) and abs(value) > _MAX_SAFE_INTEGER:
        return str(value)
    if isinstance(value, str):
        return str(value).encode("utf-8", "backslashreplace").decode()
    return value


def genesis_hash(epoch: str) -> str:
    return hashlib.sha256(f"{ENTRY_DOMAIN}\n{epoch}".encode()).hexdigest()


def entry_hash(epoch: str, seq: int, prev: str, content: bytes) -> str:
    return hashlib.sha256("\n".join((ENTRY_DOMAIN, epoch, str(seq), prev, "")).encode() + content).hexdigest()


def link_event(prev: str, event: AuditEvent, seq: int, epoch: str) -> AuditEntry:
    content = encode_event(event)
    return AuditEntry(seq, prev, content, entry_hash(epoch, seq, prev, content), epoch)


def link_events(prev: str, events: Iterable[AuditEvent], seq: int, epoch: str) -> tuple[AuditEntry, ...]:
    entries: list[AuditEntry] = []
    for event in events:
        entry = link_event(prev, event, seq + 1, epoch)
        prev = entry.hash
        seq = entry.seq
        entries.append(entry)
    return tuple(entries)
