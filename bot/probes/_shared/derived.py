"""Supports facts that are computed from other fields of the same model."""

from typing import Any

from pydantic import model_validator

from bot.core.visit.probe import Facts


class DerivedFacts(Facts):
    """Facts with a `computed_field`. Test cases that predate such a field get it without being edited."""

    @model_validator(mode="before")
    @classmethod
    def _drop_computed_fields(cls, value: Any) -> Any:
        """A dump includes the computed fields, and must load again."""
        if not isinstance(value, dict):
            return value
        computed_fields = cls.model_computed_fields
        return {key: item for key, item in value.items() if key not in computed_fields}
