"""Names the container, pod and service that a process belongs to."""

from bot.core.text import sanitize_text
from bot.core.visit.probe import JoinedFacts
from bot.probes._shared.cgroup import SHORT_ID_LENGTH, Membership
from bot.probes._shared.derived import DerivedFacts
from bot.probes._shared.text import InNamespace
from bot.probes.netns import get_namespaces, label_container, label_namespaces


class InWorkload(InNamespace, DerivedFacts):
    """Something that a process has open."""

    container: str
    """Its container; empty when there is none."""
    pod: str
    """Its pod; empty when there is none."""
    unit: str
    """Its service unit; empty when there is none."""


def describe_workload(netns: str, membership: Membership, unit: str, other_facts: JoinedFacts) -> dict[str, str]:
    """Return the fields of `InWorkload`. The namespace's names are preferred, because a cgroup has only ids."""
    namespace = get_namespaces(other_facts).get(netns)
    if namespace is not None and not namespace.host:
        container = namespace.container
        pod = namespace.pod
    else:
        container = ""
        pod = ""
    own_container = label_container(membership, other_facts)
    # Containers can share a namespace, which is named after only one of them.
    if not container or (not pod and own_container != membership.container[:SHORT_ID_LENGTH]):
        container = own_container
    return {
        "netns": sanitize_text(netns, 20),
        "netns_label": label_namespaces(other_facts)[sanitize_text(netns, 20)],
        "container": container,
        "pod": pod or membership.pod,
        "unit": sanitize_text(unit, 128),
    }
