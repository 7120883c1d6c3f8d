"""Which worker gets which hosts."""

from collections import Counter

from bot.adapters.workers.assignments import BatchAssignments, Worker
from bot.core.hosts.host import Host

WORKERS = [Worker(f"m/{number}", f"t{number}") for number in range(1, 5)]
HOSTS = [
    Host(name=f"node-{number}", address="a", groups=("all", f"rack-{number // 40}", f"pair-{number // 2}"))
    for number in range(2_000)
]


def assign_all(assignments: BatchAssignments, *workers: Worker) -> dict[str, str]:
    """Assign all batches in turn. Returns the worker of each host."""
    worker_by_host: dict[str, str] = {}
    while not assignments.done:
        for worker in workers:
            for host in assignments.next_batch(worker):
                assert host not in worker_by_host
                worker_by_host[host] = worker.name
                assignments.finish({host})
    return worker_by_host


def test_every_host_goes_to_one_worker_and_peers_go_together() -> None:
    worker_by_host = assign_all(BatchAssignments(HOSTS, WORKERS, 50), *WORKERS)
    assert len(worker_by_host) == len(HOSTS)
    assert max(Counter(worker_by_host.values()).values()) < 600
    assert all(
        worker_by_host[f"node-{number}"] == worker_by_host[f"node-{number + 1}"] for number in range(0, 2_000, 2)
    )


def test_most_hosts_keep_their_worker_when_one_is_added() -> None:
    before = assign_all(BatchAssignments(HOSTS, WORKERS[:3], 50), *WORKERS[:3])
    after = assign_all(BatchAssignments(HOSTS, WORKERS, 50), *WORKERS)
    moved_count = sum(before[name] != after[name] for name in before)
    assert moved_count < 0.35 * len(HOSTS)  # a quarter have to move


def test_only_unfinished_hosts_of_a_lost_worker_are_reassigned() -> None:
    assignments = BatchAssignments(HOSTS[:400], WORKERS[:2], 50)
    lost_batch = assignments.next_batch(WORKERS[0])
    finished_batch = assignments.next_batch(WORKERS[1])
    assignments.finish({*lost_batch[:10], *finished_batch})
    assignments.retain_workers({WORKERS[1]})
    worker_by_host = assign_all(assignments, WORKERS[1])
    assert worker_by_host.keys() == {host.name for host in HOSTS[:400]} - {*lost_batch[:10], *finished_batch}


def test_worker_that_fails_a_whole_batch_gets_no_more_hosts() -> None:
    assignments = BatchAssignments(HOSTS[:400], WORKERS[:2], 50)
    failing = WORKERS[0]
    first = assignments.next_batch(WORKERS[0])
    assignments.finish({*first[1:]}, {*first[1:]})
    assert assignments.is_usable(failing)
    assert not assignments.next_batch(failing)
    assignments.finish({first[0]}, {first[0]})
    assert not assignments.is_usable(failing)
    assert assign_all(assignments, WORKERS[1]).keys() == {host.name for host in HOSTS[:400]} - {*first}


def test_restarted_worker_gets_the_same_hosts() -> None:
    assignments = BatchAssignments(HOSTS, WORKERS[:2], 50)
    restarted_worker = Worker("m/1", "new")
    first_batch = assignments.next_batch(WORKERS[0])
    assignments.retain_workers({restarted_worker, WORKERS[1]})
    worker_by_host = assign_all(BatchAssignments(HOSTS, WORKERS[:2], 50), *WORKERS[:2])
    assert worker_by_host[assignments.next_batch(restarted_worker)[0]] == worker_by_host[first_batch[0]] == "m/1"
