"""Finds the transitive closure in a directed graph, such as findings and their symptoms."""

from collections.abc import Callable, Iterable


def find_reachable(starts: Iterable[str], successors: Callable[[str], Iterable[str]]) -> set[str]:
    reached = set[str]()
    todo = list(starts)
    while todo:
        if (node := todo.pop()) not in reached:
            reached.add(node)
            todo.extend(successors(node))
    return reached
