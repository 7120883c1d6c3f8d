"""Runs netdiag on the cluster, and extracts the parts of its output that the tests compare."""

import os
from pathlib import Path
from typing import Any

from tests.kubernetes.cluster import Cluster

ROOT = Path(__file__).parents[2]
RECORDINGS = ROOT / "playbooks/cases/kubernetes/recordings"


def diagnose(cluster: Cluster, target: str = "node-1", *playbooks: str) -> dict[str, Any]:
    (host,) = cluster.json("run", target, *playbooks)["hosts"]
    return host


def list_causes(host: dict[str, Any]) -> list[dict[str, Any]]:
    return [item for item in host["findings"] if item["severity"] != "info" and not item["explained_by"]]


def approve(cluster: Cluster, proposal: dict[str, Any]) -> dict[str, Any]:
    assert not proposal.get("refused"), proposal
    return cluster.json("approve", proposal["change"], "--yes")


def record(
    cluster: Cluster, name: str, node: str = "node-1", playbooks: tuple[str, ...] = ("kubernetes", "ipvs")
) -> None:
    """With UPDATE_RECORDINGS=1, replace a recording that `make test` replays."""
    if os.environ.get("UPDATE_RECORDINGS"):
        (RECORDINGS / f"{name}.yaml").unlink(missing_ok=True)
        result = cluster.netdiag("record", node, *playbooks, "--raw", f"--to={RECORDINGS / name}.yaml")
        assert result.returncode == 0, result.stderr


def connect_to_api(cluster: Cluster, *nodes: str) -> str:
    """Apply the shipped RBAC manifest, and put its ServiceAccount into the inventory. Returns its token."""
    cluster.kubectl("apply", f"--filename={ROOT}/deploy/kubernetes-rbac.yaml")
    token = cluster.kubectl("--namespace=netdiag", "create", "token", "netdiag")
    (cluster.directory / "bot.conf").write_text(cluster.issue_kubeconfig("nobody"))
    for args in (
        ("set-credentials", "bot", f"--token={token}"),
        ("set-context", "bot", "--user=bot", "--cluster=kubernetes"),
    ):
        cluster.run("kubectl", "--kubeconfig=bot.conf", "config", *args)
    cluster.write_inventory(*nodes, kubernetes={"kubeconfig": "../bot.conf", "context": "bot"})
    return token
