"""Keeps the filters of private reads out of the store, because someone may search for a secret."""

from collections.abc import Mapping
from typing import Any

from bot.adapters.slack.language import CommandWord
from bot.engine.ports import value_kinds
from bot.engine.ports.store import StorePort, Values

_PRIVATE_WORDS = (CommandWord.TAIL, CommandWord.CONFIG)
_BATCH_SIZE = 100


def omit_filter(job: Mapping[str, Any]) -> Mapping[str, Any]:
    """The value to store for a job. After a crash, a read without its filter can only ask the user to repeat it."""
    body = job.get("body", {})
    command = body.get("command", {})
    # The reply to a mistyped mention can quote any of its words.
    if "back" not in body and not (command.get("word") in _PRIVATE_WORDS and command.get("params")):
        return job
    notice = {
        "where": body["where"],
        "command": {"word": CommandWord.HELP.value, "target": "", "playbooks": [], "params": {}},
        "title": "netdiag was restarted before it could answer.",
        "lines": ["Send your request again."],
    }
    return {"kind": "say", "body": notice}


async def remove_stored_filters(store: StorePort) -> None:
    """netdiag 0.5.0 stored them. Raises StoreUnavailable."""

    def omit_filters(jobs: Values) -> Values:
        return {key: omit_filter(job) for key, job in jobs.items() if omit_filter(job) is not job}

    for word in (*_PRIVATE_WORDS, "back"):
        keys = await store.find_value_keys(value_kinds.SLACK_INBOX, f'"{word}"')
        for start in range(0, len(keys), _BATCH_SIZE):
            await store.update_values(keys[start : start + _BATCH_SIZE], omit_filters)
