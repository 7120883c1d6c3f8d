"""Selects the worst few hosts to fix first, so that one cause on sixty hosts does not make sixty proposals."""

from collections.abc import Collection

from bot.core.sweep.digest import Digest, DigestItem, UpdateKind

MAX_CANARIES = 3
PROPOSABLE_UPDATES = frozenset(
    {UpdateKind.NEW, UpdateKind.REOPENED, UpdateKind.WORSE, UpdateKind.FORECAST, UpdateKind.EVENT}
)

HostFault = tuple[str, str]
"""Host and fingerprint."""


def add_canaries(digest: Digest, fixable: Collection[HostFault]) -> Digest:
    """The limit is per finding, which has several items if its hosts differ in a port or an interface."""
    fixable_hosts_by_finding: dict[tuple[UpdateKind, str], dict[str, None]] = {}
    for item in digest.items:
        hosts = [affected.host for affected in item.places if (affected.host, affected.fingerprint) in fixable]
        fixable_hosts_by_finding.setdefault((item.news, item.id), {}).update(dict.fromkeys(hosts))
    items = tuple(_choose_canaries(item, tuple(fixable_hosts_by_finding[item.news, item.id])) for item in digest.items)
    return digest.model_copy(update={"items": items})


def faults_to_propose(digest: Digest) -> frozenset[HostFault]:
    fault_keys = set()
    for item in digest.items:
        if item.news not in PROPOSABLE_UPDATES:
            continue
        for affected in item.places:
            if not item.canaries or affected.host in item.canaries:
                fault_keys.add((affected.host, affected.fingerprint))
    return frozenset(fault_keys)


def _choose_canaries(item: DigestItem, hosts: tuple[str, ...]) -> DigestItem:
    if item.news not in PROPOSABLE_UPDATES or len(hosts) <= MAX_CANARIES:
        return item
    return item.model_copy(update={"canaries": hosts[:MAX_CANARIES]})
