"""Signs audit log checkpoints and keeps them in `heads.log`, outside the database, to detect tampering.

Before each write, the store looks up the latest checkpoint in the database. If it is missing or different, entries were
removed, rewritten or restored from an old backup, and the store refuses to write: new signatures would hide that.

The key is reread before each write. While it is missing or wrong, entries stay unsigned and no change can start. The
first signature after it is restored covers them.
"""

import os
from collections.abc import Sequence
from functools import lru_cache
from pathlib import Path

from bot.adapters.store.signing_key import KEY, SigningKeys, load_keys
from bot.adapters.store.state_dir import HEADS, open_or_create
from bot.core.audit import ChainHead, find_anchors, is_signed_by
from bot.core.errors import ConfigError

HEADS_FILE = HEADS
_TAIL_BYTES = 8192
_is_signed_by = lru_cache(maxsize=8)(is_signed_by)


class CheckpointLog:
    """Signs checkpoints and writes them to `heads.log`. Rejects a key that signed none of the `stored` ones."""

    def __init__(self, state: Path, keys: SigningKeys, epoch: str, stored: Sequence[ChainHead] = ()) -> None:
        self._state = state
        self._path = state / HEADS_FILE
        self._epoch = epoch
        self._unwritten_checkpoints: list[ChainHead] = []
        self._stored_checkpoints = tuple(stored)
        self.keys = keys
        self.newest = max(self._parse_heads(self._read_tail()), key=lambda head: head.seq, default=None)

    def reload_keys(self) -> None:
        """Reread the key files, which may have been lost or restored since the last write."""
        self.keys = load_keys(self._state)

    @property
    def error_message(self) -> str:
        return self.keys.error_message or str(self.error or "")

    @property
    def error(self) -> ConfigError | None:
        if self.keys.error:
            return self.keys.error
        if not self._stored_checkpoints or any(
            _is_signed_by(head, self.keys.public) for head in self._stored_checkpoints
        ):
            return None
        advice = "restore audit.key and audit.pub from a backup"
        return ConfigError.with_advice(f"{self._state / KEY}: not the key that signed this log", advice)

    def sign(self, seq: int, hash_: str) -> ChainHead | None:
        if self.error_message:
            return None
        return self.keys.sign(ChainHead(self._epoch, seq, hash_))

    def append(self, head: ChainHead) -> None:
        """Append a checkpoint to `heads.log`. Call this after its entry is committed."""
        self.newest = head
        self._stored_checkpoints = self._stored_checkpoints or (head,)
        self._unwritten_checkpoints.append(head)
        self.flush()

    def flush(self) -> str | None:
        """Write any pending checkpoints. Returns the reason if that fails, or None."""
        if not self._unwritten_checkpoints:
            return None
        lines = "".join(f"{head.format_line()}\n" for head in self._unwritten_checkpoints).encode()
        try:
            handle = open_or_create(self._path, os.O_WRONLY | os.O_APPEND, 0o644)
            try:
                # Readers ignore a line truncated by a full disk, and the next attempt rewrites all pending lines.
                is_complete = os.write(handle, lines) == len(lines)
            finally:
                os.close(handle)
        except OSError as error:
            return f"{self._path}: {error.strerror}"
        if not is_complete:
            return f"{self._path}: the disk is full"
        self._unwritten_checkpoints.clear()
        return None

    def all(self) -> list[ChainHead]:
        if self._path.exists():
            return self._parse_heads(self._path.read_text(errors="replace"))
        return []

    def _parse_heads(self, text: str) -> list[ChainHead]:
        return [head for head in find_anchors(text) if head.epoch == self._epoch]

    def _read_tail(self) -> str:
        if not self._path.exists():
            return ""
        with self._path.open("rb") as file:
            size = file.seek(0, os.SEEK_END)
            file.seek(max(0, size - _TAIL_BYTES))
            return file.read().decode(errors="replace")
