"""Decides whether two faults are the same problem, and what a fault adds to one that is already known."""

import re

from bot.core.ephemeral_ports import USUAL_PORTS
from bot.core.faults.fault import CHANGE_LOST, SETTING_CHANGED, Fault
from bot.core.hosts.address import is_internal
from bot.core.hosts.destination import read_destination
from bot.core.report.subject import CAUSE, CLIENT_KEYS, CONTAINER_ID, FAILING_DESTINATION, PROCESS, TO, Subject

DESTINATION_KEYS = (TO, "server", "service", "real_server")
_CLIENT_ADDRESS_KEYS = ("source", "client")
_DIGITS = re.compile(r"[0-9]+")
_CLIENT_PEER_FINDINGS = frozenset({"pmtu-black-hole", "transfer-fills-queue", "transfer-window-limited"})
"""Findings whose peer may be any visitor of a server."""


def list_subject_names(subject: Subject) -> tuple[str, ...]:
    """The process and destination of an observation, which can change while the fingerprint stays the same."""
    process = _DIGITS.sub("", subject.get(PROCESS, ""))  # worker-1 and worker-2 are one program
    names = {PROCESS: process, TO: subject.get(TO, "")}
    return tuple(f"{key} {name}" for key, name in names.items() if name)


def is_same_problem(fault: Fault, other: Fault) -> bool:
    """Whether two faults of a host differ only in volatile details, such as a namespace's inode or a port."""
    if fault.id != other.id and not {fault.id, other.id} <= FAILING_DESTINATION:
        return False
    # Earlier releases stored no subject, and each change of a setting is a problem of its own.
    if not (fault.subject and other.subject) or fault.id in (SETTING_CHANGED, CHANGE_LOST):
        return fault.fingerprint == other.fingerprint
    subject = _drop_ephemeral(fault)
    other_subject = _drop_ephemeral(other)
    if fault.id in FAILING_DESTINATION and TO in subject and subject[TO] == other_subject.get(TO):
        # Each of these findings knows other parts of the client, so only the parts that both know can differ.
        return all(
            subject[key] == other_subject[key]
            for key in (*CLIENT_KEYS, "source")
            if subject.get(key) and other_subject.get(key)
        )
    return fault.id == other.id and subject == other_subject


def has_own_subject(symptom: Fault, cause: Fault) -> bool:
    """Whether a symptom names a destination or process that its cause does not."""
    if is_same_problem(symptom, cause):
        return False
    subject = _drop_ephemeral(symptom)
    subject_names = {subject.get(key, "") for key in (*DESTINATION_KEYS, PROCESS)}
    return bool(subject_names - {"", *cause.subject.values()})


def _drop_ephemeral(fault: Fault) -> Subject:
    subject = {key: value for key, value in fault.subject.items() if key not in (CAUSE, CONTAINER_ID)}
    for key in _CLIENT_ADDRESS_KEYS:
        if _is_public(subject.get(key, "")):
            del subject[key]
    if fault.id in _CLIENT_PEER_FINDINGS and TO in subject:
        peer = read_destination(subject[TO])
        if peer.port is None or peer.port in USUAL_PORTS:  # the peer's own range is unknown
            subject[TO] = "" if _is_public(subject[TO]) else str(peer.network)
    return subject


def _is_public(address: str) -> bool:
    network = read_destination(address).network
    return network is not None and not is_internal(str(network.network_address))
