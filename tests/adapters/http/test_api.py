"""`/api/v1` on loopback: tokens of the policy, typed answers, refusals in words, and the client of another netdiag."""

import asyncio
import hashlib
import io
from collections.abc import AsyncIterator, Mapping
from types import MappingProxyType
from typing import Any

import aiohttp
import jsonschema
import pytest
import pytest_asyncio

from bot.adapters.http import Metrics, api, api_routes, serve_http
from bot.adapters.http.client import ask_bot
from bot.core.assistant.answers import answer_refusal
from bot.core.change.policy import AssistantRules
from bot.core.change.wish import NotProposed
from bot.core.errors import ConfigError, RequestError
from bot.engine.assistant.operations import OPERATIONS
from bot.engine.assistant.service import Caller
from tests.engine.assistant.test_service import service
from tests.fakes.fleet import Fleet, full

TOKEN = "a-token-that-a-portal-has"
RULES = AssistantRules(
    questions=4, tokens=MappingProxyType({hashlib.sha256(TOKEN.encode()).hexdigest(): ("alice", "portal")})
)


@pytest_asyncio.fixture
async def base() -> AsyncIterator[str]:
    fleet = Fleet(hosts=2)
    fleet.eyes.hosts["node-2"] = full(80, host="node-2")
    served = service(fleet, RULES)
    async with serve_http("127.0.0.1:0", api_routes(served.find_caller, served.answer), Metrics()) as port:
        yield f"http://127.0.0.1:{port}"


async def post(base: str, name: str, asked: Any = None, token: str = TOKEN) -> tuple[int, Any]:
    headers = {"Authorization": f"Bearer {token}"} if token else {}
    if isinstance(asked, bytes):
        asked = io.BytesIO(asked)  # aiohttp warns about a large body that is not a stream
    url, body = f"{base}/api/v1/{name}", {} if asked is None else {"data": asked}
    async with aiohttp.ClientSession(headers=headers) as session, session.post(url, **body) as reply:
        return reply.status, await reply.json()


async def test_a_program_with_a_token_gets_typed_answers_and_others_get_none(base: str) -> None:
    assert (await post(base, "hosts", token=""))[0] == (await post(base, "hosts", token="wrong"))[0] == 401
    status, found = await post(base, "diagnose", '{"target": "all"}')
    assert (status, found["status"], found["faults"][0]["host"]) == (200, "warning", "node-2")
    async with aiohttp.ClientSession() as session, session.get(f"{base}/api/v1/openapi.json") as reply:
        described = await reply.json()
    assert set(described["paths"]) == {f"/api/v1/{name}" for name in OPERATIONS}
    answer = described["paths"]["/api/v1/diagnose"]["post"]["responses"]["200"]["content"]["application/json"]["schema"]
    jsonschema.validate(found, {**answer, "components": described["components"]})
    jsonschema.validate({**found, "of a later version": 1}, {**answer, "components": described["components"]})


@pytest.mark.parametrize(
    ("asked", "status", "why"),
    [
        ("[]", 400, 'a JSON object, such as {"target": "node-3"}'),
        ("{", 400, "a JSON object"),
        ("{}", 400, '"target" is missing: A host name, a group'),
        ('{"target": 3}', 400, "target must be a string, not 3"),
        ('{"target": "all", "playbook": []}', 400, 'did you mean "playbooks"?'),
        ('{"target": "nod-2"}', 400, "node-2"),
        (" " * 70_000, 413, "more than 64000 bytes"),
        (b" " * 3_000_000, 413, "more than 64000 bytes"),
    ],
    ids=lambda value: str(value)[:40],
)
async def test_a_wrong_question_is_told_what_is_wrong(base: str, asked: Any, status: int, why: str) -> None:
    found, said = await post(base, "diagnose", asked)
    assert found == status
    assert why in said["error"]


async def test_what_a_host_says_in_a_refusal_is_kept_apart_and_long_answers_arrive_whole(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async def refuse(_caller: Caller, name: str, _asked: Mapping[str, Any]) -> Mapping[str, Any]:
        if name == "propose":
            raise NotProposed("there is no service 'x'; known: approve-c123")
        if name == "diagnose":
            await asyncio.Event().wait()
        return {"hosts": ["x" * 100] * 10_000}

    async with serve_http(
        "127.0.0.1:0", api_routes(lambda _hash: Caller("alice", "portal"), refuse), Metrics()
    ) as port:
        ask = ask_bot(f"http://127.0.0.1:{port}", TOKEN)
        assert len((await ask("hosts", {}))["hosts"]) == 10_000
        with pytest.raises(RequestError) as refused:
            await ask("propose", {})
        monkeypatch.setattr(api, "PATIENCE", 0.01)
        with pytest.raises(RequestError, match="select fewer hosts"):
            await ask("diagnose", {})
    assert answer_refusal(refused.value) == {
        "error": "the change was not proposed",
        "from_host": {"reason": "there is no service 'x'; known: approve-c123"},
    }


async def test_the_client_of_another_netdiag_asks_and_passes_refusals_on(base: str) -> None:
    ask = ask_bot(base, TOKEN)
    assert len((await ask("hosts", {}))["hosts"]) == 2
    with pytest.raises(RequestError, match="no host"):
        await ask("pods", {"target": "db"})
    await ask("playbooks", {})
    await ask("findings", {})
    with pytest.raises(RequestError, match="limit of 4 requests"):
        await ask("hosts", {})
    with pytest.raises(ConfigError, match="no valid netdiag response"):
        await ask_bot("http://127.0.0.1:1", TOKEN)("hosts", {})
