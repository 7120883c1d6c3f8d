name: syn-cookies
title: SYN cookies
about: Is a queue of half-open connections so full that the kernel sends SYN cookies?
params:
  many: {type: number, default: 1, min: 0, about: cookies per second that are too many}
probes: [tcp_ext, netns, sysctl_net]

findings:
  - id: syn-cookies-sent
    title: SYN cookies sent
    each: netns.namespaces          # a map: every namespace, with its id
    as: [id, space]
    let:
      cookies: rate(id, "SyncookiesSent")
    when: cookies > params.many
    severity: {critical: cookies > 1000.0, else: warning}
    scope: {netns: id}
    evidence:
      cookies_per_second: cookies
      tcp_max_syn_backlog: sysctl(id, "net.ipv4.tcp_max_syn_backlog")
    say: "{space.label}: {cookies} SYN cookies/s"
    because: >-
      The queue of half-open connections is full: a flood, or a backlog that is too small for the clients that come.
