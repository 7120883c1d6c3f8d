"""The workspace's data has limits, and typed text is not changed."""

import re
from dataclasses import replace

from hypothesis import given
from hypothesis import strategies as st

from bot.blockkit import find_violations
from netdiag_demo.slack import PEOPLE, StoredMessage, blocks, default_channels, model
from netdiag_demo.slack.compose import compose_message, escape_text
from netdiag_demo.slack.json_shapes import AppIdentity
from netdiag_demo.slack.seed import create_workspace
from netdiag_demo.slack.tickets import TICKETS_MAX, ResponseUrl, TicketStore

WORKSPACE = create_workspace(
    PEOPLE, default_channels(PEOPLE), (), AppIdentity("A0", "B0", "U0NETDIAG", "netdiag", "http://127.0.0.1:1")
)
TOKENS = re.compile(r"<(@U0\w+|#C0\w+|!(here|channel|everyone)|https?://[^<>]+)>")
typed_text = st.text(max_size=200) | st.lists(
    st.sampled_from(
        ["@alice", "@nobody", "#netops", "@here", "<", ">", "&", "`", "```", "*b*", "_i_", "http://x.y/z", " "]
    )
).map("".join)


@given(typed_text)
def test_typed_text_yields_no_markup_except_recognized_tokens(words) -> None:
    text, _ = compose_message(words, WORKSPACE, "b")
    assert not re.search(r"[<>]", TOKENS.sub("", text))


@given(typed_text.filter(lambda words: words.strip()))
def test_typed_text_yields_valid_blocks(words) -> None:
    _, rich = compose_message(words, WORKSPACE, "b")
    assert find_violations(rich) == []


@given(st.text(alphabet="abc <>&", max_size=50))
def test_plain_words_are_only_escaped(words) -> None:
    text, (rich,) = compose_message(words, WORKSPACE, "b")
    assert text == escape_text(words)
    assert "".join(item["text"] for part in rich["elements"] for item in part["elements"]) == words


def test_a_channel_keeps_its_newest_messages() -> None:
    workspace = WORKSPACE
    for number in range(model.MESSAGES_MAX + 5):
        workspace = model.add_message(workspace, StoredMessage(f"{number}.0", "C0NETOPS", "U0ALICE"))
    assert [message.ts for message in workspace.messages["C0NETOPS"]][:1] == ["5.0"]
    assert len(workspace.messages["C0NETOPS"]) == model.MESSAGES_MAX


def test_ephemeral_messages_are_capped() -> None:
    workspace = WORKSPACE
    for number in range(model.EPHEMERALS_MAX + 5):
        workspace = model.add_message(workspace, StoredMessage(f"{number}.0", "C0NETOPS", "U0BOB", recipient="U0ALICE"))
    assert len(workspace.ephemerals["U0ALICE"]) == model.EPHEMERALS_MAX
    assert "C0NETOPS" not in workspace.messages


def test_oldest_response_urls_are_evicted_first() -> None:
    tickets = TicketStore(lambda: 0.0)
    for number in range(TICKETS_MAX + 1):
        tickets.hook(ResponseUrl(str(number), "U0ALICE", "C0NETOPS", 0.0))
    assert tickets.use_response_url("0") == "expired_url"
    assert isinstance(tickets.use_response_url("1"), ResponseUrl)


def test_model_updates_do_not_mutate_the_previous_workspace() -> None:
    message = StoredMessage("1.0", "C0NETOPS", "U0ALICE", "one")
    before = model.add_message(WORKSPACE, message)
    after = model.replace_message(before, replace(message, text="two"))
    after_removal = model.remove_message(after, message)
    texts = [
        [message.text for message in workspace.messages.get("C0NETOPS", ())]
        for workspace in (WORKSPACE, before, after, after_removal)
    ]
    assert texts == [[], ["one"], ["two"], []]


@given(st.lists(st.tuples(st.sampled_from(["eyes", "x"]), st.sampled_from(["U0ALICE", "U0BOB"]), st.booleans())))
def test_reaction_exists_while_it_has_at_least_one_user(steps) -> None:
    message = StoredMessage("1.0", "C0NETOPS", "U0ALICE")
    expected_reactions: set[tuple[str, str]] = set()
    for name, user, add in steps:
        message = (model.add_reaction if add else model.remove_reaction)(message, name, user)
        expected_reactions = expected_reactions | {(name, user)} if add else expected_reactions - {(name, user)}
    assert {(reaction.name, user) for reaction in message.reactions for user in reaction.users} == expected_reactions
    assert all(reaction.users for reaction in message.reactions)


def test_a_guest_sees_only_their_own_channels() -> None:
    assert [conversation.name for conversation in WORKSPACE.visible_channels("U0DAVE")] == ["netops"]
    assert [conversation.name for conversation in WORKSPACE.visible_channels("U0BOB")] == [
        "netops",
        "general",
        "netdiag-audit",
    ]


SELECT = {
    "type": "static_select",
    "action_id": "s",
    "options": [{"text": {"type": "plain_text", "text": "One"}, "value": "1"}],
    "initial_option": {"text": {"type": "plain_text", "text": "One"}, "value": "1"},
}


def test_form_state_starts_from_initial_values_and_accepts_overrides() -> None:
    surface = [
        {
            "type": "input",
            "block_id": "a",
            "element": {"type": "plain_text_input", "action_id": "t", "initial_value": "x"},
        },
        {"type": "section", "block_id": "b", "accessory": SELECT},
        {
            "type": "input",
            "block_id": "c",
            "element": {"type": "checkboxes", "action_id": "c", "options": SELECT["options"]},
        },
    ]
    assert blocks.build_state(surface)["a"]["t"] == {"type": "plain_text_input", "value": "x"}
    assert blocks.build_state(surface)["b"]["s"]["selected_option"]["value"] == "1"
    assert blocks.build_state(surface)["c"]["c"] == {"type": "checkboxes", "selected_options": []}
    overridden_state = blocks.build_state(surface, {"a": {"t": "y"}, "c": {"c": ["1"]}})
    assert overridden_state["a"]["t"]["value"] == "y"
    assert [item["value"] for item in overridden_state["c"]["c"]["selected_options"]] == ["1"]
