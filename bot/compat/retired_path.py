"""Released names of `path` that netdiag no longer uses; see `moved.tsv`."""

NAME_ELSEWHERE = "path-name-elsewhere"
QUEUE_FULL = "path-queue-full"
SYMPTOMS = frozenset({"path-server-silent", "path-not-listening", "path-loopback-only"})
DEAD_ENDS = frozenset({"path-next-hop-silent", "path-not-listening", "path-loopback-only", "path-no-route"})
IN_SPITE = frozenset({"path-large-packets-lost", "path-flow-stale"})
REFUSING = frozenset({"path-not-listening", "path-loopback-only", "path-filtered", NAME_ELSEWHERE})
BY_SOURCE = frozenset({"path-source-refused", "path-answers-refused", "path-answers-lost"})
