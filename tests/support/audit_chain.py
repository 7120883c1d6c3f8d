"""A signed audit log and its checkpoints."""

from collections.abc import Sequence
from dataclasses import replace

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from bot.core.audit import AuditEntry, AuditEvent, ChainHead, genesis_hash, link_events, verify_log

EPOCH = "6ba7b810-9dad-41d1-80b4-00c04fd430c8"
OTHER_EPOCH = "6ba7b811-9dad-41d1-80b4-00c04fd430c8"
KEY = Ed25519PrivateKey.from_private_bytes(bytes(range(32)))
OTHER_KEY = Ed25519PrivateKey.from_private_bytes(bytes(range(1, 33)))
PUBLIC_KEY = KEY.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)


def make_event(number: int, **data: object) -> AuditEvent:
    return AuditEvent(
        "ChangeApproved", "slack:T0TEAM:U0ALICE", "2030-05-13T09:00:00Z", "c0ffee01", {"n": number, **data}
    )


def make_log(size: int = 6, epoch: str = EPOCH) -> tuple[AuditEntry, ...]:
    return link_events(genesis_hash(epoch), [make_event(number) for number in range(1, size + 1)], 0, epoch)


def sign(entry: AuditEntry, key: Ed25519PrivateKey = KEY) -> ChainHead:
    checkpoint = ChainHead(entry.epoch, entry.seq, entry.hash)
    return replace(checkpoint, signature=key.sign(checkpoint.signed_bytes()).hex())


LOG = make_log()
CHECKPOINTS = tuple(sign(entry) for entry in LOG)


def verdict(
    entries: Sequence[AuditEntry], checkpoints: Sequence[ChainHead] = CHECKPOINTS, **options: object
) -> tuple[str, int | None]:
    verification = verify_log(entries, checkpoints, PUBLIC_KEY, **options)  # type: ignore[arg-type]
    return verification.verdict.value, verification.seq
