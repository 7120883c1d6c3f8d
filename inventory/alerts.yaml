# Routes for Alertmanager alerts: each is posted to a channel and diagnosed in its thread. See `netdiag manual alerts`.
# The IDs here are examples: replace them, then run `netdiag doctor`.
channel: C0ALERTS             # default channel for all routes: an ID, not a name
owner: alice                  # a user in policy.yaml. Counts as the requester of proposed fixes

messages_per_hour: 20         # per channel; further alerts are delayed and summarised in one message
diagnoses_per_hour: 60
hosts_at_once: 10             # maximum hosts in one diagnosis
again: 15m                    # minimum time between diagnoses of a host in the same alert group
repeat_interval: 4h           # as in Alertmanager's route; a group that misses three repeats is no longer firing

# The names are those of the rules that come with node_exporter (node-mixin) and kube-prometheus.
routes:                       # the first route whose labels all match applies
  - name: conntrack
    match: {alertname: NodeHighNumberConntrackEntriesUsed}
    playbooks: [conntrack]    # default: all playbooks
  - name: links
    match_re: {alertname: "NodeNetwork.*|NodeBondingDegraded"}      # RE2; it must match the whole value
    playbooks: [network-cards, interfaces, links, bonding]
  - name: clock
    match_re: {alertname: "NodeClock.*"}
    playbooks: [clock]
  - name: nodes
    match_re: {alertname: "KubeNode(NotReady|Unreachable|ReadinessFlapping)"}
  # - name: by-label
  #   match: {job: shop}
  #   host: "{target}"        # a label of the alert. Without `host`, the host is found by `node`, `instance` and others
  #   by: role                # all hosts whose label `role` in the inventory is the alert's `target`
  - {name: notify-only, match_re: {severity: "info|none"}, diagnose: false}

default: {}                   # every other alert. Without it, unmatched alerts are not posted
