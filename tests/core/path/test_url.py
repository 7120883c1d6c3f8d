"""A URL becomes a question about its port, and its secrets appear nowhere."""

import pytest

from bot.adapters.slack.language.parser import parse_command
from bot.core.assistant.questions import AskPath
from bot.core.errors import RequestError
from bot.core.path.question import parse_question


@pytest.mark.parametrize(
    ("typed", "endpoint", "shown"),
    [
        ("http://app", "app:80", "http://app/"),
        ("HTTPS://[fd00::5]/a/udp#part", "[fd00::5]:443", "https://[fd00::5]/a/udp"),
        ("https://app:8443/é/@me", "app:8443", "https://app:8443/%C3%A9/@me"),
    ],
)
def test_a_url_has_a_port_and_can_be_parsed_again(typed: str, endpoint: str, shown: str) -> None:
    question = parse_question("web", typed)
    assert (question.endpoint, question.target) == (endpoint, shown)
    assert parse_question("web", question.storable_target) == question


def test_only_the_request_has_the_query_string() -> None:
    question = parse_question("web", "https://app/search?q=hunter2")
    assert question.url
    assert question.url.query == "q=hunter2"
    assert (question.target, question.storable_target) == ("https://app/search?…", "app:443")
    assert "hunter2" not in repr(question)


@pytest.mark.parametrize(
    "typed",
    [
        "http://me:hunter2@app/",
        "http://hunter2@app/",
        "http://me:hunter2/x@app/",
        "ftp://app/?q=hunter2",
        "app/search?q=hunter2",
        "http://app/a/../b?q=hunter2",
        "http://app/%2e%2E/?q=hunter2",
        "http://app/\r\nX:hunter2?",
        "http://app:0/?q=hunter2",
        "http://fd00::5/?q=hunter2",
        "http:///?q=hunter2",
    ],
)
def test_a_refusal_does_not_quote_the_secret(typed: str) -> None:
    with pytest.raises(RequestError) as refusal:
        parse_question("web", typed)
    assert "hunter2" not in str(refusal.value)


@pytest.mark.parametrize("typed", ["http://app/?q=hunter2", "http://hunter2@app/", "http://me:hunter2/x@app/"])
def test_the_logged_arguments_of_an_assistant_have_no_secret(typed: str) -> None:
    assert "hunter2" not in AskPath.model_validate({"from": "web", "to": typed}).model_dump_json()


@pytest.mark.parametrize(
    ("text", "end"),
    [
        ("path web https://app.example/a_b_", "https://app.example/a_b_"),
        ("path web <https://app.example/health>", "https://app.example/health"),
        ("path web <https://app.example/a/long/path|app.example/a/…>", "https://app.example/a/long/path"),
        ("path web `https://app.example/` capture", "https://app.example/ capture"),
        ("can web reach <https://app.example/health|the app>?", "https://app.example/health"),
        ("path web <http://db.example|db.example>:5432", "db.example:5432"),
        ("path web <http://db.example:5432|db.example:5432>", "db.example:5432"),
    ],
)
def test_slack_links_are_urls_unless_a_host_name_was_typed(text: str, end: str) -> None:
    assert parse_command(text, (), ("web",)).rest == end


def test_slack_refuses_a_query_string_before_the_command_is_stored() -> None:
    with pytest.raises(RequestError, match="query string") as refusal:
        parse_command("path web <https://app.example/?a=1&amp;q=hunter2>", (), ("web",))
    assert "hunter2" not in str(refusal.value)
