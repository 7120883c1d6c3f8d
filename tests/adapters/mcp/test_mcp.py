"""The official Model Context Protocol client lists and calls the tools."""

from collections.abc import Mapping
from typing import Any

import jsonschema
from mcp.client.client import Client

from bot.adapters.mcp import make_server
from bot.core.errors import RequestError
from bot.engine.assistant.operations import OPERATIONS
from tests.fakes.fleet import FakeFleet, make_full_queues
from tests.support.assistant import ALICE, make_service


async def test_client_lists_tools_and_gets_typed_results_and_readable_errors() -> None:
    fleet = FakeFleet(hosts=2)
    fleet.observer.hosts["node-2"] = make_full_queues(80, host="node-2")
    assistant_service = make_service(fleet)
    clients = set()

    async def call_operation(client: str, name: str, tool_arguments: Mapping[str, Any]) -> Mapping[str, Any]:
        clients.add(client)
        return await assistant_service.call_as_json(ALICE, name, tool_arguments)

    async with Client(make_server(call_operation)) as client:
        tools = {tool.name: tool for tool in (await client.list_tools()).tools}
        assert set(tools) == set(OPERATIONS)
        assert not any(tool.annotations.destructive_hint for tool in tools.values())
        assert "propertyNames" not in str(tools), "Gemini refuses all tools for it"
        assert "Empty if it can." in str(tools["diagnose"].output_schema), "fields say what they mean"
        for name, arguments in {"diagnose": {"target": "all"}, "hosts": {}, "findings": {}, "playbooks": {}}.items():
            result = await client.call_tool(name, arguments)
            assert not result.is_error, result
            jsonschema.validate(result.structured_content, tools[name].output_schema)
        error_result = await client.call_tool("diagnose", {"target": "node-22"})
        assert error_result.is_error
        assert 'did you mean "node-2"' in error_result.content[0].text
    assert clients == {"mcp"}


async def test_unknown_tool_returns_an_error() -> None:
    async def call_operation(_client: str, name: str, _arguments: Mapping[str, Any]) -> Mapping[str, Any]:
        raise RequestError(f"there is no operation {name}")

    async with Client(make_server(call_operation)) as client:
        assert (await client.call_tool("approve", {"change": "c1"})).is_error
