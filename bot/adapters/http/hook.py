"""Receives Alertmanager webhooks from authorised senders.

The response is 200 only after the alerts are stored. Alertmanager retries after a 5xx and gives up after a 4xx, so 4xx
is reserved for errors that need an operator.
"""

from collections.abc import Awaitable, Callable

from aiohttp import hdrs, web

from bot.adapters.http.server import Handler, Reply, has_valid_token
from bot.core.alert.alert import MAX_BODY_BYTES, Delivery, MalformedWebhook
from bot.core.errors import ConfigError
from bot.engine.alert.inbox import AlertInboxFull
from bot.engine.ports.store import StoreUnavailable

AcceptDelivery = Callable[[Delivery], Awaitable[None]]
NO_TOKEN = (
    "no token is configured: set NETDIAG_ALERTS_TOKEN (or file:/path) and use the same token in Alertmanager's receiver"  # noqa: S105
)
WRONG_TOKEN = "missing or wrong token: send Authorization: Bearer with the value of NETDIAG_ALERTS_TOKEN"  # noqa: S105 - a message
TOO_LARGE = f"the body is larger than {MAX_BODY_BYTES} bytes: set max_alerts in Alertmanager's receiver"
RETRY_HEADERS = {"Retry_After": "30"}


def alerts_handler(token: str | None, accept: AcceptDelivery, *, is_configured: Callable[[], bool]) -> Handler:

    async def handle(request: web.BaseRequest) -> Reply:
        refusal = _refuse_sender(request, token, is_configured=is_configured) or _refuse_body(request)
        if refusal is not None:
            return refusal
        try:
            await accept(Delivery.parse(await request.read()))
        except web.HTTPRequestEntityTooLarge:
            return Reply.refusal(413, TOO_LARGE)
        except MalformedWebhook as error:
            return Reply.refusal(400, str(error))
        except AlertInboxFull:
            return Reply.refusal(503, "too many alerts are queued; retry later", **RETRY_HEADERS)
        except (StoreUnavailable, ConfigError) as error:
            reason = f"cannot accept alerts right now ({error}); retry later"
            return Reply.refusal(503, reason, **RETRY_HEADERS)
        return Reply(200, '{"kept": true}\n', "application/json")

    return handle


def _refuse_sender(request: web.BaseRequest, token: str | None, *, is_configured: Callable[[], bool]) -> Reply | None:
    if token is None:
        return Reply.refusal(403, NO_TOKEN)
    if not has_valid_token(request, token):
        return Reply.refusal(401, WRONG_TOKEN, WWW_Authenticate='Bearer realm="netdiag"')
    if not is_configured():
        return Reply.refusal(403, "there is no alerts.yaml next to the inventory: create it to accept alerts")
    return None


def _refuse_body(request: web.BaseRequest) -> Reply | None:
    if request.content_type != "application/json":
        return Reply.refusal(415, "the content type must be application/json")
    if request.headers.get(hdrs.CONTENT_ENCODING, "identity") != "identity":
        return Reply.refusal(415, "the body must not be compressed")
    if (request.content_length or 0) > MAX_BODY_BYTES:
        return Reply.refusal(413, TOO_LARGE)
    return None
