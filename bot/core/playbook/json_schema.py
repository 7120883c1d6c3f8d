"""Builds the JSON Schemas of playbooks and of their test cases, which editors use for completion, help and checks."""

from collections.abc import Callable, Iterable, Mapping
from types import MappingProxyType, ModuleType
from typing import Any

from pydantic import BaseModel

from bot.core.cel.functions import FUNCTIONS
from bot.core.change.action import Action
from bot.core.field_texts import read_field_texts
from bot.core.playbook import case, facts_schema, file_format
from bot.core.playbook.case import PlaybookCase
from bot.core.playbook.facts_catalog import Examples, make_catalog
from bot.core.playbook.facts_schema import Schema
from bot.core.playbook.file_format import EXPRESSION_SCHEMA, PlaybookSpec
from bot.core.visit.probe import Probe

_TEMPLATE: Schema = {"type": "string", "pattern": r"\{"}


def playbook_schema(
    probes: Iterable[str] | Mapping[str, Probe[Any]],
    actions: Iterable[str] | Mapping[str, Action[Any]],
    examples: Examples = MappingProxyType({}),
) -> Mapping[str, Any]:
    """The JSON Schema of a playbook file. Given catalogs rather than names, it also covers facts and parameters."""
    schema = _make_schema(PlaybookSpec, file_format, "netdiag playbook")
    schema["anyOf"] = [{"required": [part], "properties": {part: {"minItems": 1}}} for part in ("findings", "measures")]
    definitions = schema["$defs"]
    functions_help = "\n".join(f"{function.signature}: {function.description}" for function in FUNCTIONS)
    definitions["FindingSpec"]["properties"]["when"]["description"] += f"\n\nFunctions:\n{functions_help}"
    definitions["Expression"] = {**EXPRESSION_SCHEMA}
    schema["properties"]["probes"]["items"] = {"enum": sorted(probes)}
    if isinstance(probes, Mapping):
        catalog = make_catalog(probes, examples)
        schema["properties"]["probes"]["items"] = facts_schema.probe_names_schema(catalog)
        schema["allOf"] = [{"properties": {"probes": {"items": facts_schema.probe_help_schema(catalog)}}}]
        definitions["Expression"]["defaultSnippets"] = [*facts_schema.complete_expressions(catalog)]
        for part in ("FindingSpec", "MeasureSpec"):
            each_schema = definitions[part]["properties"]["each"]
            definitions[part]["properties"]["each"] = {
                **EXPRESSION_SCHEMA,
                "description": each_schema["description"],
                "defaultSnippets": [*facts_schema.complete_lists(catalog)],
            }
    _constrain_offers(definitions, "OfferSpec", actions, _parameters_schema)
    return schema


def case_schema(probes: Mapping[str, Probe[Any]], actions: Mapping[str, Action[Any]]) -> Mapping[str, Any]:
    schema = _make_schema(PlaybookCase, case, "netdiag test case")
    definitions = schema["$defs"]
    schemas_by_probe = {name: facts_schema.case_facts_schema(probe, definitions) for name, probe in probes.items()}
    for host_schema in (schema, definitions["OtherHost"]):
        host_schema["properties"]["facts"] |= {"properties": schemas_by_probe, "additionalProperties": False}
    schema["properties"]["readings"]["propertyNames"] = {"enum": sorted(probes)}
    definitions["ExpectedFinding"]["properties"]["explained_by"]["type"] = ["string", "null"]  # null: by nothing
    definitions["ExpectedReport"]["properties"]["unknown"]["items"] = {"enum": sorted(probes)}
    _constrain_offers(definitions, "ExpectedOffer", actions, _parameter_names_schema)
    return schema


def _make_schema(model: type[BaseModel], module: ModuleType, title: str) -> Schema:
    schema: Schema = _simplify(model.model_json_schema(by_alias=True))
    for name, definition in {**schema["$defs"], model.__name__: schema}.items():
        model_class = getattr(module, name, None)
        if isinstance(model_class, type) and issubclass(model_class, BaseModel):
            for field, description in read_field_texts(model_class).items():
                definition["properties"][model_class.model_fields[field].alias or field]["description"] = description
    return {"$schema": "https://json-schema.org/draft/2020-12/schema", **schema, "title": title}


def _simplify(node: Any) -> Any:
    """Remove titles, defaults and null alternatives, which editors would display or insert."""
    if isinstance(node, list):
        return [_simplify(item) for item in node]
    if not isinstance(node, dict):
        return node
    if node.get("type") == EXPRESSION_SCHEMA["type"]:
        return {"$ref": "#/$defs/Expression"}
    # If the value is a dict, the key is the name of a property and not a JSON Schema keyword.
    dropped_keys = {key for key in ("title", "default") if not isinstance(node.get(key), dict)}
    simplified = {key: _simplify(value) for key, value in node.items() if key not in dropped_keys}
    options = [option for option in simplified.pop("anyOf", ()) if option != {"type": "null"}]
    if len(options) == 1:
        return {**simplified, **options[0]}
    if options:
        return {**simplified, "anyOf": options}
    return simplified


def _constrain_offers(
    definitions: Schema, name: str, actions: Iterable[str], describe: Callable[[Action[Any], Schema], Schema]
) -> None:
    """Make an offer's allowed parameters depend on its action."""
    offer_schema = definitions[name]
    action_schema = offer_schema["properties"]["action"]
    action_schema["enum"] = sorted(actions)
    if isinstance(actions, Mapping):
        sorted_actions = [actions[action] for action in action_schema["enum"]]
        action_schema["markdownEnumDescriptions"] = [action.title for action in sorted_actions]
        offer_schema["allOf"] = [
            {"if": {"properties": {"action": {"const": action.name}}}, "then": describe(action, definitions)}
            for action in sorted_actions
        ]


def _parameters_schema(action: Action[Any], definitions: Schema) -> Schema:
    schema: Schema = _simplify(action.params.model_json_schema(ref_template=f"#/$defs/{action.name}.{{model}}"))
    definitions |= {f"{action.name}.{name}": part for name, part in schema.get("$defs", {}).items()}
    field_docs = read_field_texts(action.params)
    fields = {
        name: {"anyOf": [field_schema, _TEMPLATE], "description": field_docs.get(name, "")}
        for name, field_schema in schema.get("properties", {}).items()
    }
    required = schema.get("required", [])
    allows_extra = action.params.takes_any_key()
    with_schema = {
        "title": "Parameters",
        "properties": fields,
        "required": required,
        "additionalProperties": allows_extra,
    }
    return {"properties": {"with": with_schema}, "required": ["with"] if required else []}


def _parameter_names_schema(action: Action[Any], _definitions: Schema) -> Schema:
    if action.params.takes_any_key():
        names_schema = {}
    else:
        names_schema = {"enum": sorted(action.params.model_fields)}
    return {"properties": {"with": {"propertyNames": names_schema}}}
