"""Defines the base class for values of the key-value store whose keys are optional."""

from typing import Any, Self

from pydantic import BaseModel, ConfigDict


class StoredValue(BaseModel):
    """Stores only the keys that were read or set, because earlier releases test whether a key is present."""

    model_config = ConfigDict(frozen=True, defer_build=True, extra="allow")

    def replace(self, **changes: Any) -> Self:
        return self.model_copy(update=changes)

    def dump(self) -> dict[str, Any]:
        return self.model_dump(mode="json", exclude_unset=True)
