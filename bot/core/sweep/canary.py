"""Selects the worst few hosts to fix first, so that one cause on sixty hosts does not make sixty proposals."""

from collections.abc import Collection

from bot.core.sweep.digest import Digest, DigestItem, NewsKind

MAX_CANARIES = 3
PROPOSABLE_NEWS = frozenset({NewsKind.NEW, NewsKind.REOPENED, NewsKind.WORSE, NewsKind.FORECAST, NewsKind.EVENT})

HostFault = tuple[str, str]
"""Host and fingerprint."""


def add_canaries(said: Digest, offering: Collection[HostFault]) -> Digest:
    """The limit is per finding, which has several items if its hosts differ in a port or an interface."""
    able: dict[tuple[NewsKind, str], dict[str, None]] = {}
    for item in said.items:
        hosts = [place.host for place in item.places if (place.host, place.fingerprint) in offering]
        able.setdefault((item.news, item.id), {}).update(dict.fromkeys(hosts))
    items = tuple(_choose_canaries(item, tuple(able[item.news, item.id])) for item in said.items)
    return said.model_copy(update={"items": items})


def faults_to_propose(said: Digest) -> frozenset[HostFault]:
    return frozenset(
        (place.host, place.fingerprint)
        for item in said.items
        if item.news in PROPOSABLE_NEWS
        for place in item.places
        if not item.canaries or place.host in item.canaries
    )


def _choose_canaries(item: DigestItem, hosts: tuple[str, ...]) -> DigestItem:
    if item.news not in PROPOSABLE_NEWS or len(hosts) <= MAX_CANARIES:
        return item
    return item.model_copy(update={"canaries": hosts[:MAX_CANARIES]})
