"""Writes RFC 8785 JSON: the one form of a value that is hashed and signed."""

from typing import Any

import rfc8785


def write_canonical_json(value: Any) -> bytes:
    """The value as RFC 8785 JSON. Raises ValueError for what JSON cannot hold (NaN, objects, lone surrogates)."""
    return rfc8785.dumps(value)
