"""Finds the transitive closure in a directed graph, such as findings and their symptoms."""

from collections.abc import Callable, Iterable


def find_reachable(starts: Iterable[str], successors: Callable[[str], Iterable[str]]) -> set[str]:
    reached_nodes = set[str]()
    pending_nodes = list(starts)
    while pending_nodes:
        if (node := pending_nodes.pop()) not in reached_nodes:
            reached_nodes.add(node)
            pending_nodes.extend(successors(node))
    return reached_nodes
