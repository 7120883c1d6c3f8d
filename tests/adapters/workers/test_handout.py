"""Which worker gets which hosts."""

from collections import Counter

from bot.adapters.workers.assignments import BatchAssignments, Worker
from bot.core.hosts.host import Host

WORKERS = [Worker(f"m/{number}", f"t{number}") for number in range(1, 5)]
HOSTS = [
    Host(name=f"node-{number}", address="a", groups=("all", f"rack-{number // 40}", f"pair-{number // 2}"))
    for number in range(2_000)
]


def assign_all(handout: BatchAssignments, *workers: Worker) -> dict[str, str]:
    """Give all batches away in turn. Returns the worker of each host."""
    found: dict[str, str] = {}
    while not handout.done:
        for worker in workers:
            for host in handout.next_batch(worker):
                assert host not in found
                found[host] = worker.name
                handout.finish({host})
    return found


def test_every_host_goes_to_one_worker_and_peers_go_together() -> None:
    found = assign_all(BatchAssignments(HOSTS, WORKERS, 50), *WORKERS)
    assert len(found) == len(HOSTS)
    assert max(Counter(found.values()).values()) < 600
    assert all(found[f"node-{number}"] == found[f"node-{number + 1}"] for number in range(0, 2_000, 2))


def test_most_hosts_keep_their_worker_when_one_is_added() -> None:
    before = assign_all(BatchAssignments(HOSTS, WORKERS[:3], 50), *WORKERS[:3])
    after = assign_all(BatchAssignments(HOSTS, WORKERS, 50), *WORKERS)
    moved = sum(before[name] != after[name] for name in before)
    assert moved < 0.35 * len(HOSTS)  # a fourth has to


def test_only_unfinished_hosts_of_a_lost_worker_are_reassigned() -> None:
    handout = BatchAssignments(HOSTS[:400], WORKERS[:2], 50)
    lost = handout.next_batch(WORKERS[0])
    done = handout.next_batch(WORKERS[1])
    handout.finish({*lost[:10], *done})
    handout.retain_workers({WORKERS[1]})
    found = assign_all(handout, WORKERS[1])
    assert found.keys() == {host.name for host in HOSTS[:400]} - {*lost[:10], *done}


def test_worker_that_fails_a_whole_batch_gets_no_more_hosts() -> None:
    handout = BatchAssignments(HOSTS[:400], WORKERS[:2], 50)
    failing = WORKERS[0]
    first = handout.next_batch(WORKERS[0])
    handout.finish({*first[1:]}, {*first[1:]})
    assert handout.is_usable(failing)
    assert not handout.next_batch(failing)
    handout.finish({first[0]}, {first[0]})
    assert not handout.is_usable(failing)
    assert assign_all(handout, WORKERS[1]).keys() == {host.name for host in HOSTS[:400]} - {*first}


def test_restarted_worker_gets_the_same_hosts() -> None:
    handout = BatchAssignments(HOSTS, WORKERS[:2], 50)
    again = Worker("m/1", "new")
    started = handout.next_batch(WORKERS[0])
    handout.retain_workers({again, WORKERS[1]})
    own = assign_all(BatchAssignments(HOSTS, WORKERS[:2], 50), *WORKERS[:2])
    assert own[handout.next_batch(again)[0]] == own[started[0]] == "m/1"
