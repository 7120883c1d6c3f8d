"""Weekday and month names, abbreviated or in full: `mon`, `Monday`, `sept`."""

from collections.abc import Sequence

DAYS = ("mon", "tue", "wed", "thu", "fri", "sat", "sun")
MONTHS = ("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")
LONG_DAYS = ("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday")
LONG_MONTHS = (
    "january", "february", "march", "april", "may", "june",
    "july", "august", "september", "october", "november", "december",
)  # fmt: skip
_MIN_PREFIX_LENGTH = 3


def find_name_index(word: str, names: Sequence[str]) -> int | None:
    prefix = word.lower()
    if len(prefix) < _MIN_PREFIX_LENGTH:
        return None
    return next((index for index, name in enumerate(names) if name.startswith(prefix)), None)
