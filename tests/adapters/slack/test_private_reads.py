"""With the whole bot and a live host: only a user in the policy gets a private read, and nobody else sees it."""

from collections.abc import AsyncIterator
from dataclasses import dataclass
from pathlib import Path

import pytest
import pytest_asyncio

from bot.adapters.slack.inbound.inbox import Inbox
from bot.adapters.slack.language.command import Command, CommandWord
from bot.adapters.slack.outbound.reply_to import RequestOrigin, from_body, to_body
from bot.app import App
from bot.core.errors import RequestError
from bot.core.people import AccountStatus, Actor
from bot.core.report.request import RunRequest
from bot.core.show.private import LIMITS_LINE, PrivateKind, PrivateRequest
from bot.engine.ports.value_kinds import SLACK_INBOX
from bot.engine.show import private
from netdiag_demo.slack import LocalSlack
from tests.adapters.slack.whole_bot import serve_recordings
from tests.engine.show.private_host import CANARY, MESSAGE, NEEDS, SETTING, build_host, build_reader, set_limits
from tests.fakes.notifications import message_text

pytestmark = [pytest.mark.needs(*NEEDS), pytest.mark.integration, pytest.mark.asyncio(loop_scope="module")]
CONTENT_BY_COMMAND = {"tail web-1 shop": MESSAGE, "show web-1 config nginx": SETTING}


@dataclass(frozen=True)
class Bot:
    app: App
    slack: LocalSlack
    home: Path

    async def ask(self, user: str, text: str) -> str:
        """The private answer to a slash command or a mention."""
        earlier_count = len(self.slack.ephemerals(user))
        send = self.slack.command if text.startswith("/") else self.slack.post_as
        await send(user, "#netops", text)

        def list_answers() -> list[str]:
            texts = map(message_text, self.slack.ephemerals(user)[earlier_count:])
            return [answer for answer in texts if "Requested by" in answer]

        await self.slack.wait_until(list_answers, 120)
        return list_answers()[0]

    async def list_events(self, kind: str) -> list:
        return [entry async for entry in self.app.store.entries() if entry.event().kind == kind]


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def bot(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Bot]:
    """Dave is a guest who is in the policy, Carol is a member who is not, and Bob is both."""
    home = tmp_path_factory.mktemp("private")
    with build_host() as host, pytest.MonkeyPatch.context() as monkeypatch:
        set_limits(host, LIMITS_LINE)
        monkeypatch.setattr(private, "PrivateReader", lambda _observer, _host, request: build_reader(host, request))
        async with serve_recordings(home, {"web-1": "node-1"}, ("bob", "dave")) as (app, slack):
            yield Bot(app, slack, home)


@pytest.mark.parametrize("prefix", ["/netdiag", "@netdiag"])
@pytest.mark.parametrize("command", CONTENT_BY_COMMAND)
async def test_only_the_requester_sees_the_answer_and_it_is_not_stored(bot: Bot, prefix: str, command: str) -> None:
    earlier_count = len(await bot.list_events("PrivateRead"))
    answer = await bot.ask("bob", f"{prefix} {command}")
    content = CONTENT_BY_COMMAND[command]
    assert (content in answer, CANARY in answer) == (True, False)
    posts = bot.slack.messages("#netops")
    assert not [reply for post in posts for reply in bot.slack.thread("#netops", post.ts) if "4711" in str(reply)]
    assert not [file for file in bot.home.rglob("*") if file.is_file() and content.encode() in file.read_bytes()]
    assert len(await bot.list_events("PrivateRead")) == earlier_count + 1


@pytest.mark.parametrize(
    "words", ["level=hunter2", "too many hunter2", "the hunter2 not found", "no hunter2", "in 5 s hunter2:"]
)
async def test_any_words_are_searched_for_and_not_stored(bot: Bot, words: str) -> None:
    answer = await bot.ask("bob", f"/netdiag tail web-1 shop {words}")
    assert f'matching "{words.rstrip(":")}' in answer
    assert "Searched only the last 3 lines of /run/user/out" in answer
    assert not [file for file in bot.home.rglob("*") if file.is_file() and b"hunter2" in file.read_bytes()]


async def test_the_filters_of_an_earlier_release_are_removed(bot: Bot) -> None:
    origin = RequestOrigin("T1", "U1", "bob", "C1")
    for word in (CommandWord.TAIL, CommandWord.CONFIG, CommandWord.RUN):
        body = to_body(origin, Command(word, "tail", params={"match": "leaked"}))
        await bot.app.store.put_value(SLACK_INBOX, word.name, {"kind": "query", "body": body})
    await Inbox(bot.app.store, {}, frozenset(), clock=bot.app.clock, bot="upgraded").recover()
    assert await bot.app.store.find_value_keys(SLACK_INBOX, "leaked") == [(SLACK_INBOX, "RUN")]
    assert from_body((await bot.app.store.get_value(SLACK_INBOX, "TAIL"))["body"])[0] == origin


@pytest.mark.parametrize(("user", "reason"), [("dave", "guest"), ("carol", "policy.yaml")])
@pytest.mark.parametrize("command", CONTENT_BY_COMMAND)
async def test_a_guest_and_a_member_are_refused(bot: Bot, user: str, reason: str, command: str) -> None:
    earlier_count = len(await bot.list_events("PrivateReadRefused"))
    answer = await bot.ask(user, f"/netdiag {command}")
    assert (reason in answer, CONTENT_BY_COMMAND[command] in answer) == (True, False)
    assert len(await bot.list_events("PrivateReadRefused")) == earlier_count + 1


@pytest.mark.parametrize("kind", PrivateKind)
async def test_an_assistant_has_no_way_to_ask(bot: Bot, kind: PrivateKind) -> None:
    assistant = Actor("assistant", "bob")
    with pytest.raises(RequestError, match="only a person"):
        await bot.app.operations.count(kind, RunRequest(assistant, "web-1"), lambda _progress: None)
    with pytest.raises(RequestError, match="only for people"):
        await bot.app.operations.read_private(PrivateRequest(kind, "web-1", "nginx"), AccountStatus(assistant))
