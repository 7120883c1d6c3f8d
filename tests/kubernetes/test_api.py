"""The bot's own connection to the API server, with the rights of the shipped manifest."""

import sys

from tests.kubernetes import shop as workloads
from tests.kubernetes.answers import connect_to_api, diagnose
from tests.kubernetes.cluster import Cluster
from tests.kubernetes.shop import Shop
from tests.machines.network import GATEWAY


def test_pods_and_services_are_found_by_name(cluster: Cluster, shop: Shop) -> None:
    connect_to_api(cluster, "node-1")
    assert diagnose(cluster, shop.pod_name("web"), "kubernetes")["host"] == "node-1"
    answer = cluster.json("path", "shop/client", "shop/web:80")
    assert (answer["from"], answer["status"]) == (f"node-1/{shop.pod_name('client')}", "ok")
    assert 'did you mean "web"' in cluster.netdiag("path", "shop/client", "shop/wev:80").stderr


def test_in_cluster_login_uses_the_service_account(cluster: Cluster, shop: Shop) -> None:
    token = connect_to_api(cluster, "node-1")
    secrets = "/var/run/secrets/kubernetes.io/serviceaccount"
    cluster.run("sh", "-ec", f"mkdir -p {secrets}; cp pki/ca.crt {secrets}; cat >{secrets}/token", stdin=token)
    cluster.write_inventory("node-1", kubernetes={"in_cluster": True})
    in_pod = ("env", f"KUBERNETES_SERVICE_HOST={GATEWAY}", "KUBERNETES_SERVICE_PORT=6443")
    assert shop.pod_name("web") in cluster.run(*in_pod, sys.executable, "-m", "bot", "pods", "shop/web").stdout


def test_denied_access_affects_only_names(cluster: Cluster, shop: Shop) -> None:
    connect_to_api(cluster, "node-1")
    cluster.write_inventory("node-1", kubernetes={"kubeconfig": "../bot.conf"})  # its current context has no rights
    assert "HTTP 403" in cluster.netdiag("run", "shop/web").stderr
    assert cluster.json("path", "node-1/shop/client", f"{workloads.WEB}:80")["status"] == "ok"
