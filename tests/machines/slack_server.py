"""Runs on the bot's machine, because the local Slack listens on loopback only.

It writes its tokens and ids to `slack.json`. Each line in the pipe `typed` is a command by alice, or
`click PERSON TS ACTION`. `channel.json` has the text of the messages in the channel, and `messages.json` has all of
them in full, including replies.
"""

import asyncio
import json
import os
from dataclasses import asdict
from pathlib import Path

from netdiag_demo.slack import LocalSlack


async def main() -> None:
    async with await LocalSlack.start() as slack:
        os.mkfifo("typed")
        command_pipe = os.fdopen(os.open("typed", os.O_RDONLY | os.O_NONBLOCK))
        connection = {"url": slack.api_url, "bot": slack.bot_token, "app": slack.app_token}
        save("slack.json", connection | {"people": dict(slack.people), "channel": slack.channels["netops"]})
        while True:
            for line in command_pipe.readlines():
                match line.split():
                    case ["click", person, ts, action]:
                        await slack.click(person, "netops", ts, action)
                    case _:
                        await slack.command("alice", "netops", line.strip())
            threads = ((message, *slack.thread("netops", message.ts)) for message in slack.messages("netops"))
            save("messages.json", [asdict(message) for thread in threads for message in thread])
            save("channel.json", [message.text for message in slack.messages("netops")])
            await asyncio.sleep(0.2)


def save(name: str, value: object) -> None:
    Path("partial").write_text(json.dumps(value))
    Path("partial").rename(name)


if __name__ == "__main__":
    asyncio.run(main())
