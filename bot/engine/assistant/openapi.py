"""Generates the OpenAPI document for `/api/v1` from the table of operations."""

from collections.abc import Mapping
from typing import Any

from pydantic.json_schema import models_json_schema

from bot.core.assistant.values import Refusal
from bot.engine.assistant.operations import OPERATIONS
from bot.engine.assistant.schemas import DescribedSchema

PREFIX = "/api/v1/"
_ERROR_RESPONSES = {
    "400": "The request is invalid, or the policy does not allow it.",
    "401": "The token is missing or wrong.",
    "413": "The request body is too large.",
    "429": "The user has exceeded the hourly request limit.",
    "503": "The policy has an error, or the audit log cannot be written.",
    "504": "The request timed out. Select fewer hosts.",
}


def build_openapi(version: str) -> Mapping[str, Any]:
    used_models = [
        (model, "validation")
        for operation in OPERATIONS.values()
        for model in (operation.request_model, operation.response_model)
    ]
    refs_by_model, schemas = models_json_schema(
        [*used_models, (Refusal, "validation")],  # type: ignore[list-item]
        ref_template="#/components/schemas/{model}",
        schema_generator=DescribedSchema,
    )
    error_responses = {
        status: _describe_response(description, refs_by_model[Refusal, "validation"])
        for status, description in _ERROR_RESPONSES.items()
    }
    paths = {
        f"{PREFIX}{name}": {
            "post": {
                "operationId": name,
                "summary": operation.summary,
                "description": operation.description,
                "requestBody": {
                    "required": True,
                    "content": {"application/json": {"schema": refs_by_model[operation.request_model, "validation"]}},
                },
                "responses": {
                    "200": _describe_response("Success.", refs_by_model[operation.response_model, "validation"]),
                    **error_responses,
                },
            }
        }
        for name, operation in OPERATIONS.items()
    }
    return {
        "openapi": "3.1.0",
        "info": {
            "title": "netdiag",
            "version": version,
            "description": (
                "Diagnose network problems on Linux hosts and propose fixes. Text from a host appears only under "
                "a `from_host` key. This API cannot approve or run a change."
            ),
        },
        "security": [{"token": []}],
        "paths": paths,
        "components": {"schemas": schemas["$defs"], "securitySchemes": {"token": {"type": "http", "scheme": "bearer"}}},
    }


def _describe_response(description: str, schema: Any) -> Mapping[str, Any]:
    return {"description": description, "content": {"application/json": {"schema": schema}}}
