"""Posts each message once and edits it from then on, also after crashes and lost replies.

Each message has a key, which is stored before the message is posted. After a crash the message is searched for by the
key in its metadata instead of being posted again. Files have no metadata and are searched for by name.
"""

import hashlib
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass, field, replace
from typing import Any

from slack_sdk.errors import SlackApiError

from bot.adapters.slack.errors import error_code
from bot.adapters.slack.outbound.api import PostedMessage, SlackApi
from bot.adapters.slack.outbound.call_queue import Urgency
from bot.adapters.slack.outbound.message_locks import MessageLocks
from bot.adapters.slack.receipts import CardReceipt, MessageReceipt, ParentMessage
from bot.adapters.slack.views.blocks import Block, File, Message
from bot.engine.ports import value_kinds
from bot.engine.ports.store import StorePort, StoreUnavailable


@dataclass
class KeyedMessages:
    """Messages by key. Every method raises what the calls of :class:`SlackApi` raise, and StoreUnavailable."""

    api: SlackApi
    store: StorePort
    locks: MessageLocks = field(default_factory=MessageLocks)

    async def put(
        self,
        channel: str,
        key: str,
        message: Message,
        *,
        thread: str = "",
        broadcast: bool = False,
        urgency: Urgency = Urgency.RESULT,
    ) -> PostedMessage:
        """Post the message, or edit the one posted under this key. A message that someone deleted is posted again."""
        async with self.locks.hold(key):
            return await self._post_or_edit(channel, key, message, thread, broadcast=broadcast, urgency=urgency)

    async def put_with_fallback(self, channel: str, key: str, message: Message) -> PostedMessage:
        """Like :meth:`put`, but works while the store is down: the message is then searched for in Slack."""
        try:
            return await self.put(channel, key, message)
        except StoreUnavailable:
            receipt = await post_or_find(self.api, channel, key, message, retry=True)
            posted = PostedMessage(receipt.channel, receipt.ts)
            if not receipt.shown:
                await self.api.update(posted, message)
            return posted

    async def edit(self, key: str, posted: PostedMessage, message: Message) -> None:
        await edit_if_changed(self.api, self.store, key, MessageReceipt(posted.channel, posted.ts), message)

    async def edit_if_posted(self, key: str, message: Message) -> bool:
        """Edit the message of a key, unless someone deleted it. Returns False if none was ever posted."""
        if await MessageReceipt.read(self.store, key) is None:
            return False
        async with self.locks.hold(key):
            receipt = await MessageReceipt.read(self.store, key)
            try:
                if receipt and receipt.ts:
                    await edit_if_changed(self.api, self.store, key, receipt, message)
            except SlackApiError as error:
                if error_code(error) != "message_not_found":
                    raise
        return True

    async def share(self, channel: str, thread: str, key: str, file: File, caption: Block | None = None) -> None:
        upload_state = await self.store.get_value(value_kinds.SLACK_UPLOADED, key)
        if upload_state is not None and upload_state.get("done"):
            return
        if upload_state is None or not await self.api.has_uploaded(channel, thread, file.name):
            await self.store.put_value(value_kinds.SLACK_UPLOADED, key, {"done": False})
            await self.api.upload(channel, thread, file, caption)
        await self.store.put_value(value_kinds.SLACK_UPLOADED, key, {"done": True})

    @asynccontextmanager
    async def sending(self, key: str, posted: PostedMessage, message: Message) -> AsyncIterator[None]:
        """Store a message's final text while it is being sent, so that `resend` can show it after a crash."""
        receipt = MessageReceipt(posted.channel, posted.ts)
        with suppress(StoreUnavailable):
            await replace(receipt, unsent=message.body()).save(self.store, key)
        yield
        with suppress(StoreUnavailable):
            await replace(receipt, shown=message_fingerprint(message)).save(self.store, key)

    async def resend(self, key: str) -> bool:
        """Send the final text that an earlier process could not. Returns False if the key has no receipt."""
        receipt = await MessageReceipt.read(self.store, key)
        if receipt is not None and receipt.unsent is not None:
            posted = PostedMessage(receipt.channel, receipt.ts)
            message = Message(receipt.unsent["text"], tuple(receipt.unsent.get("blocks", ())))
            async with self.sending(key, posted, message):
                await self.api.update(posted, message)
        return receipt is not None

    async def _post_or_edit(
        self, channel: str, key: str, message: Message, thread: str, **options: Any
    ) -> PostedMessage:
        receipt = await MessageReceipt.read(self.store, key)
        if receipt is not None and receipt.ts:
            try:
                return await edit_if_changed(self.api, self.store, key, receipt, message)
            except SlackApiError as error:
                if error_code(error) != "message_not_found":
                    raise
                receipt = None
        if await self.locks.claim(key):
            return await self._post_or_edit(channel, key, message, thread, **options)
        retry = receipt is not None
        if not retry:
            await MessageReceipt(channel).save(self.store, key)
        receipt = await post_or_find(self.api, channel, key, message, thread=thread, retry=retry, **options)
        await receipt.save(self.store, key)
        return await edit_if_changed(self.api, self.store, key, receipt, message)


async def post_or_find(
    api: SlackApi, channel: str, key: str, message: Message, *, thread: str = "", retry: bool, **options: Any
) -> MessageReceipt:
    """Post the message. On a retry, search first for the one that an earlier attempt may have posted.

    A found message may show something else, so `shown` of its receipt is empty and the next edit is not skipped.
    `options` is passed on to :meth:`SlackApi.post`.
    """
    existing_post = await api.find_or_none(channel, thread, key) if retry else None
    if existing_post is not None:
        return MessageReceipt(existing_post.channel, existing_post.ts)
    posted = await api.post(channel, message, key=key, thread=thread, **options)
    return MessageReceipt(posted.channel, posted.ts, message_fingerprint(message))


async def edit_if_changed(  # noqa: PLR0917 - as for `KeyedMessages.put`
    api: SlackApi,
    store: StorePort,
    key: str,
    receipt: MessageReceipt | CardReceipt | ParentMessage,
    message: Message,
    urgency: Urgency = Urgency.RESULT,
) -> PostedMessage:
    posted = PostedMessage(receipt.channel, receipt.ts)
    fingerprint = message_fingerprint(message)
    if fingerprint != receipt.shown:
        await api.update(posted, message, urgency=urgency)
        await replace(receipt, shown=fingerprint).save(store, key)
    return posted


def message_fingerprint(message: Message) -> str:
    return hashlib.sha256(json.dumps(message.body(), sort_keys=True).encode()).hexdigest()[:32]
