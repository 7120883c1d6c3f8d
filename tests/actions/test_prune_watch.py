"""A removal holds only if kube-proxy has synced during the watch, and the same server is still absent."""

import pytest

from bot.actions.ipvs.ipvs_prune import IpvsPrune, evaluate_watch
from bot.core.visit.probe import Unknown
from bot.core.visit.snapshot import Snapshot
from bot.probes.ipvs.facts import IpvsFacts, RealServer, Table
from bot.probes.kube_proxy import KubeProxyFacts
from bot.probes.netns import Namespace, NetnsFacts
from tests.fakes.clock import START

PARAMS = IpvsPrune(netns="host", service="10.96.0.7:80/tcp", real_server="10.244.0.9:80")
REMOVED = {"netns": "1", "service": PARAMS.service, "address": PARAMS.real_server}


def evaluate(servers=(), owner="kube-proxy", synced_ago=1, **outcomes):
    facts = {
        "netns": NetnsFacts(namespaces={"1": Namespace.model_construct(id="1", label="host", host=True)}, pinned=[]),
        "ipvs": IpvsFacts.model_construct(
            tables={"1": Table.model_construct(owner=owner)},
            real_servers=[RealServer.model_construct(**server) for server in servers],
        ),
        "kube_proxy": KubeProxyFacts(synced_ago=synced_ago),
    }
    outcomes = {name: (value,) for name, value in facts.items()} | outcomes
    return evaluate_watch(PARAMS, Snapshot("node-1", START, 0.0, "", outcomes))


@pytest.mark.parametrize(
    ("case", "verdict"),
    [
        ({"synced_ago": 61}, "has synced"),
        ({"synced_ago": 62}, "proves nothing"),
        ({"kube_proxy": Unknown("timed out")}, "proves nothing"),
        ({"ipvs": Unknown("timed out")}, "unknown whether"),
        ({"servers": [REMOVED]}, "has added"),
        ({"servers": [REMOVED | {"netns": "2"}]}, "has synced"),
        ({"servers": [REMOVED | {"service": "10.96.0.8:80/tcp"}]}, "has synced"),
        ({"servers": [REMOVED | {"address": "10.244.0.8:80"}]}, "has synced"),
    ],
)
def test_the_result_claims_only_what_the_watch_has_shown(case, verdict):
    assert verdict in evaluate(**case)


def test_a_sync_says_nothing_about_another_programs_table():
    assert evaluate(owner="keepalived") == ""
