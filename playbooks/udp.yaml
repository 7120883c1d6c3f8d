name: udp
title: UDP receive buffers
description: Is the kernel dropping UDP packets at a full receive buffer?
params:
  many:
    type: number
    description: how many dropped packets per second count as too many
    default: 1
    min: 0
protocol: udp
probes: [udp_sockets, tcp_ext, netns, sysctl_net]

findings:
  - id: udp-receive-drops
    title: UDP receive buffer overflow
    keywords: [RcvbufErrors, rmem_max, SO_RCVBUF, UDP drops]
    each: udp_sockets.sockets
    as: s
    let:
      target: max(8388608, 2 * int(sysctl(s.netns, "net.core.rmem_max")))
    when: s.rate >= params.many
    severity:
      critical: s.rate >= 1000.0
      else: warning
    scope: {netns: s.netns, process: s.process, local: s.local, pid: s.pid}
    summary: >-
      {s.owner.process_label} on UDP {s.local} in {s.netns_label}: {s.rate} packets/s dropped at its receive buffer
    impact:
      - when: s.rate >= 1.5
        text: "{s.owner.process_label} is dropping {about(s.rate)} UDP packets/s"
      - text: "{s.owner.process_label} is dropping a few UDP packets"
    resolved: "{s.owner.process_label} is no longer dropping UDP packets"
    cause: The receive buffer of {s.local} is overflowing.
    explanation: >-
      The kernel silently drops packets that do not fit into the socket's receive buffer. A larger buffer only helps with
      bursts, not if the process is always too slow or has stopped. Its size is net.core.rmem_default, unless the
      application sets SO_RCVBUF, which net.core.rmem_max caps.
    present_only: >-
      A socket's owner is only looked up while it is dropping. Past drops are reported as `udp-receive-errors`.
    owner: s.owner
    evidence:
      drops_per_second: {value: s.rate, label: Packet drops, unit: packets/s, proves: true}
      drops_so_far: {value: s.drops, label: Dropped in total, unit: packets}
      queued_bytes: {value: s.queued, label: Queued, unit: bytes}
      rcvbuf_errors_per_second:
        value: >-
          rate(s.netns, "UdpRcvbufErrors") + ("Udp6RcvbufErrors" in tcp_ext.namespaces[s.netns].value ? rate(s.netns,
          "Udp6RcvbufErrors") : 0.0)
        label: Dropped in the whole namespace
        unit: packets/s
      rmem_max: {value: 'sysctl(s.netns, "net.core.rmem_max")', label: net.core.rmem_max, unit: bytes}
    inspect:
      - {run: "ss -uanmp | grep -A 1 -w pid={s.pid}", netns: s.netns}
      - {run: "nstat -asz UdpRcvbufErrors Udp6RcvbufErrors", netns: s.netns}
    manual_steps:
      - text: Test whether the process is still reading
        command: diagnose progress
      - when: s.pid != 0
        text: If it is, check whether it is blocked or CPU-bound
        command: show processes pid={s.pid}
        run: ps -L -p {s.pid} -o tid,stat,pcpu,wchan:30,comm
      - text: If packets arrive in bursts, raise rmem_max, then the application's receive buffer (SO_RCVBUF)
        run: sysctl -w net.core.rmem_max={target}
    explains: [udp-receive-errors]
    notes:
      - If the process reads nothing at all, netdiag reports `process-stalled` as the cause.
      - When the host runs out of UDP memory (udp_mem), sockets drop packets even if their own buffers are not full.
    sources:
      - /proc/net/udp and udp6 (last column); RcvbufErrors in /proc/net/snmp and snmp6

  - id: udp-receive-errors
    title: UDP receive errors
    keywords: [RcvbufErrors, UDP drops]
    each: tcp_ext.namespaces
    as: [id, counters]
    let:
      label: netns_label(id)
      # A kernel without IPv6 has no Udp6 counters.
      ipv6_errors: >-
        "Udp6InDatagrams" in counters.value || "Udp6RcvbufErrors" in counters.value ? delta(id, "Udp6RcvbufErrors") : 0
      errors: delta(id, "UdpRcvbufErrors") + ipv6_errors
      memory_errors: >-
        ["UdpMemErrors", "Udp6MemErrors"].filter(name, name in counters.delta).map(name, counters.delta[name]).sum()
      per_second: double(errors) / tcp_ext.seconds
    when: per_second >= params.many
    severity: warning
    scope: {netns: id}
    summary: "{label}: {per_second} UDP packets/s dropped at receive buffers"
    impact: "{about(per_second)} UDP packets/s are being dropped{in_netns(label, 16)}"
    resolved: UDP packets are no longer being dropped
    cause:
      - when: memory_errors > 0
        text: UDP has reached its memory limit (udp_mem).
      - text: The receive buffer of a UDP socket is overflowing.
    explanation:
      - when: memory_errors > 0
        text: The UDP sockets on this host have together reached the udp_mem limit.
      - text: >-
          The receive buffer of a UDP socket is overflowing. If no finding identifies the socket, it may have been
          closed before the check finished.
    past:
      count: errors
      of: 'delta(id, "UdpInDatagrams") + ("Udp6InDatagrams" in counters.delta ? counters.delta["Udp6InDatagrams"] : 0)'
      least: 20
      summary: "{count} UDP packets were dropped at full receive buffers{in_netns(label)}"
      impact: UDP packets were dropped{in_netns(label, 16)}
    evidence:
      errors_per_second: {value: per_second, label: Packet drops, unit: packets/s, proves: true}
      errors: {value: errors, label: Dropped during the check, unit: packets}
      out_of_udp_memory: {value: memory_errors, label: Dropped for lack of memory, unit: packets, proves: true}
      namespace: {value: label, label: Network namespace}
    inspect:
      - {run: "nstat -asz UdpRcvbufErrors Udp6RcvbufErrors", netns: id}
    manual_steps:
      - text: Find the socket that is dropping packets. The number after "d" in skmem is its drop count
        run: ss -uanmp
        netns: id
      - text: Check what its process is blocked on. A larger buffer (SO_RCVBUF) only helps with bursts
    notes:
      - "If the socket is still open, netdiag identifies it and reports `udp-receive-drops` as the cause."
      - "Datagrams sent to a closed port are not receive errors. The kernel counts them as NoPorts."
    sources:
      - RcvbufErrors and MemErrors in /proc/net/snmp and snmp6

measures:
  - id: udp-errors-now
    title: UDP receive buffer drops
    on_request: true
    unit: 1/s
    each: tcp_ext.namespaces
    as: [id, counters]
    where: id in netns.namespaces
    scope: {namespace: "netns.namespaces[id].label"}
    value: >-
      rate(id, "UdpRcvbufErrors") + ("Udp6RcvbufErrors" in counters.value ? rate(id, "Udp6RcvbufErrors") : 0.0)
    limit: params.many
