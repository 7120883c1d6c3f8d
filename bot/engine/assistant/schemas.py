"""Generates JSON schemas for requests and responses, with field descriptions."""

from typing import Any

from pydantic.json_schema import GenerateJsonSchema, JsonSchemaValue

from bot.core.assistant.values import Answer
from bot.core.field_texts import read_field_texts


class DescribedSchema(GenerateJsonSchema):
    """Uses attribute docstrings as descriptions, and allows extra response fields for forward compatibility."""

    def model_schema(self, schema: Any) -> JsonSchemaValue:
        model = schema["cls"]
        json_schema = super().model_schema(schema)
        if model.__module__ == Answer.__module__:
            json_schema.pop("additionalProperties", None)
        descriptions = read_field_texts(model)
        for name, field in model.model_fields.items():
            field_schema = json_schema["properties"].get(field.serialization_alias or field.alias or name)
            if field_schema is not None and name in descriptions:
                field_schema["description"] = " ".join(descriptions[name].split())
        return json_schema

    def dict_schema(self, schema: Any) -> JsonSchemaValue:
        """Omit `propertyNames`: some language models reject every tool that has it."""
        json_schema = super().dict_schema(schema)
        json_schema.pop("propertyNames", None)
        return json_schema

    def field_title_should_be_set(self, schema: Any) -> bool:  # noqa: ARG002 - pydantic's signature
        """Omit titles, which would only repeat the name."""
        return False
