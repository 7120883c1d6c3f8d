"""Splits the probe's output into rows of `KIND KEY=VALUE…`."""

from collections.abc import Mapping, Sequence

from bot.core.visit.probe import ParseError

_KINDS = ("container", "monitor", "client", "store", "unit", "stop", "unread")


class Row:
    """A key may repeat. Root writes its fields before those that a user can choose, so the first value counts."""

    def __init__(self, text: str = "") -> None:
        self._values: dict[str, list[str]] = {}
        for word in text.split(" "):
            key, _, value = word.partition("=")
            self._values.setdefault(key, []).append(value)

    def __getitem__(self, key: str) -> str:
        return self._values.get(key, [""])[0]

    def list_values(self, key: str) -> Sequence[str]:
        return self._values.get(key, ())

    def read_number(self, key: str) -> int | None:
        value = self[key][:20]
        return int(value) if value.isascii() and value.isdecimal() else None


Rows = Mapping[str, Sequence[Row]]


def split_rows(text: str) -> Rows:
    """The rows by kind. Raises ParseError."""
    rows: dict[str, list[Row]] = {kind: [] for kind in _KINDS}
    for line in filter(None, text.split("\n")):
        kind, _, fields = line.partition(" ")
        if kind not in rows:
            raise ParseError(f"expected a container, a process or a unit, got {line[:60]!r}")
        rows[kind].append(Row(fields))
    # The user of a rootless engine can list one container many times.
    rows["container"] = list({(row["engine"], row["id"]): row for row in rows["container"]}.values())
    return rows
