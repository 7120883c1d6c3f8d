"""Assigns the hosts of a run to workers in batches."""

import hashlib
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence, Set
from dataclasses import dataclass, field
from typing import Any

from bot.core.hosts.host import Host


@dataclass(frozen=True, slots=True)
class Worker:
    """A worker process. Its `name` may be reused later, but its `token` never is."""

    name: str
    token: str
    playbooks: Mapping[str, Any] = field(default_factory=dict, compare=False)


class BatchAssignments:
    """The unfinished hosts of a run, either queued or assigned to a worker.

    Rendezvous hashing keeps a host with the same worker, whose SSH connection is then still open at the next run. Small
    groups stay together, since their hosts are compared at the same moment. An idle worker steals from others.
    """

    def __init__(self, hosts: Sequence[Host], workers: Iterable[Worker], size: int) -> None:
        worker_names = sorted({worker.name for worker in workers})
        groups_by_worker: dict[str, list[Sequence[str]]] = defaultdict(list)
        for key, group in _group_hosts(hosts, size).items():
            owner = max(worker_names, key=lambda name: hashlib.sha256(f"{name} {key}".encode()).digest())
            groups_by_worker[owner].append(group)
        self._queued_batches = {name: _pack_batches(groups_by_worker[name], size) for name in worker_names}
        self._hosts_by_worker: dict[Worker, set[str]] = {}
        self._proven_workers: set[Worker] = set()
        """Workers with at least one success. One that fails instantly would otherwise drain the whole queue."""
        self._batch_size = size

    @property
    def done(self) -> bool:
        return not any(self._queued_batches.values()) and not any(self._hosts_by_worker.values())

    def next_batch(self, worker: Worker) -> Sequence[str]:
        """The worker's next batch, or one from the longest queue. Empty until its first batch yields a success."""
        if worker in self._hosts_by_worker and worker not in self._proven_workers:
            return ()
        own_queue = self._queued_batches.get(worker.name)
        batches = own_queue or max(self._queued_batches.values(), key=len)
        if not batches:
            return ()
        batch = batches.pop(0 if own_queue else -1)
        self._hosts_by_worker.setdefault(worker, set()).update(batch)
        return batch

    def finish(self, hosts: Set[str], failed: Set[str] = frozenset()) -> None:
        """Mark hosts as done. `failed` is the subset that has no result."""
        for worker, assigned_hosts in self._hosts_by_worker.items():
            if not assigned_hosts.isdisjoint(hosts - failed):
                self._proven_workers.add(worker)
            assigned_hosts.difference_update(hosts)

    def is_usable(self, worker: Worker) -> bool:
        return (
            worker in self._proven_workers or worker not in self._hosts_by_worker or bool(self._hosts_by_worker[worker])
        )

    def retain_workers(self, workers: Set[Worker]) -> None:
        """Drop all other workers and requeue their unfinished hosts."""
        for worker in self._hosts_by_worker.keys() - workers:
            unfinished_hosts = sorted(self._hosts_by_worker.pop(worker))
            requeued = [
                unfinished_hosts[begin : begin + self._batch_size]
                for begin in range(0, len(unfinished_hosts), self._batch_size)
            ]
            self._queued_batches.setdefault(worker.name, []).extend(requeued)


def _group_hosts(hosts: Sequence[Host], size: int) -> Mapping[tuple[int, str], Sequence[str]]:
    sizes = Counter(group for host in hosts for group in host.groups)
    hosts_by_group: dict[tuple[int, str], list[str]] = defaultdict(list)
    for host in hosts:
        sized_groups = [(sizes[group], group) for group in host.groups if 1 < sizes[group] <= size]
        group_key = min(sized_groups, default=(1, host.name))
        hosts_by_group[group_key].append(host.name)
    return hosts_by_group


def _pack_batches(groups: Iterable[Sequence[str]], size: int) -> list[Sequence[str]]:
    batches: list[Sequence[str]] = []
    for group in groups:
        if batches and len(batches[-1]) + len(group) <= size:
            batches[-1] = (*batches[-1], *group)
        else:
            batches.append(group)
    return batches
