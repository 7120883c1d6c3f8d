name: dns
title: DNS
description: Are the DNS servers of this host and its containers resolving names, and quickly enough?
params:
  slow:
    type: duration
    description: response time above which a DNS server counts as slow
    default: 1s
    min: 0
probes: [resolver, netns]

measures:
  - id: dns-response-time
    title: Slowest DNS response
    on_request: true
    unit: ms
    each: resolver.servers + resolver.container_servers
    as: s
    scope: {server: s.address}
    value: s.milliseconds
    limit: 1000.0 * double(params.slow)
