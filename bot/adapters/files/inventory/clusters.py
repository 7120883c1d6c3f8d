"""Reads the `kubernetes` section of an inventory: one cluster, or a list of them."""

from pathlib import Path

from bot.adapters.files.inventory.draft import InventoryDraft
from bot.adapters.files.strict_yaml import Document
from bot.core.errors import suggest_name
from bot.core.hosts.cluster import Cluster
from bot.core.hosts.selector import ALL_HOSTS

SECTION = "kubernetes"
_TYPE_BY_KEY = {"kubeconfig": str, "context": str, "in_cluster": bool, "hosts": str}


def read_clusters(draft: InventoryDraft, document: Document, section: object) -> None:
    entries = (
        {(SECTION, n): item for n, item in enumerate(section)} if isinstance(section, list) else {(SECTION,): section}
    )
    for path, entry in entries.items():
        if not isinstance(entry, dict) or bool(entry.get("kubeconfig")) == bool(entry.get("in_cluster")):
            draft.add_problem(document.locate(path), "a cluster needs either `kubeconfig: FILE` or `in_cluster: true`")
        elif invalid_keys := [key for key, value in entry.items() if type(value) is not _TYPE_BY_KEY.get(key)]:
            key = invalid_keys[0]
            expected_type = "true or false" if invalid_keys[0] == "in_cluster" else "text"
            message = (
                f"{key} must be {expected_type}"
                if key in _TYPE_BY_KEY
                else f'unknown key "{key}"{suggest_name(key, _TYPE_BY_KEY)}'
            )
            draft.add_problem(document.locate((*path, key)), message)
        elif (host_selector := entry.get("hosts", ALL_HOSTS)) in draft.clusters:
            draft.add_problem(
                document.locate(path),
                f'two clusters select the same hosts, "{host_selector}"; give each its own `hosts`',
            )
        else:
            kubeconfig = ""
            if entry.get("kubeconfig"):
                kubeconfig = str(draft.directory.absolute() / Path(entry["kubeconfig"]).expanduser())
            draft.clusters[host_selector] = Cluster(kubeconfig=kubeconfig, context=entry.get("context", ""))
