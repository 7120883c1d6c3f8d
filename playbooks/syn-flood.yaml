name: syn-flood
title: SYN floods
description: Are half-open connections overflowing a SYN queue?
params:
  many:
    type: number
    description: how many SYN cookies per second count as too many
    default: 1
    min: 0
protocol: tcp
probes: [tcp_ext, listen_queues, sysctl_net, netns]

findings:
  - id: syn-queue-full
    title: SYN queue overflow
    keywords: [SYN flood, tcp_max_syn_backlog, SYN_RECV, half-open]
    each: tcp_ext.namespaces
    as: [id, counters]
    let:
      label: netns_label(id)
      cookies: sysctl(id, "net.ipv4.tcp_syncookies")
      # Old kernels also count tcp_tw_recycle's drops here, which the `timestamps` playbook reports.
      timestamp_drops: '"PAWSPassive" in counters.delta ? counters.delta["PAWSPassive"] : 0'
      other_drops: delta(id, "ListenDrops") - delta(id, "ListenOverflows") - timestamp_drops
      per_second: rate(id, "ListenDrops")
      completed: '"PassiveOpens" in counters.rate ? counters.rate["PassiveOpens"] : 0.0'
      syn_backlog: int(sysctl(id, "net.ipv4.tcp_max_syn_backlog"))
      target: min(65536, max(4096, 2 * syn_backlog))
    # Without SYN cookies, a SYN is dropped at the listener's backlog (TCPReqQFullDrop), or at three quarters of
    # tcp_max_syn_backlog, which only ListenDrops counts.
    when: delta(id, "TCPReqQFullDrop") > 0 || (other_drops > 0 && cookies == "0")
    severity: critical
    scope: {netns: id}
    summary: >-
      {label}: the SYN queue is full, and {other_drops} SYNs were dropped during the check (tcp_syncookies={cookies})
    impact:
      - when: per_second >= 1.5
        text: "{about(per_second)} SYNs/s are being dropped{in_netns(label, 16)}"
      - text: a few SYNs are being dropped{in_netns(label, 16)}
    resolved: SYNs are no longer being dropped
    cause:
      # A flood holds each slot for a minute, so few handshakes complete.
      - when: cookies == "0" && 10.0 * completed > double(syn_backlog)
        text: >-
          The SYN queue (tcp_max_syn_backlog {syn_backlog}) is full, although real clients are completing
          {about(completed)} handshakes/s. SYN cookies are off.
      - when: cookies == "0"
        text: >-
          Half-open connections have filled the SYN queue (tcp_max_syn_backlog {syn_backlog}), and SYN cookies are off.
      - text: Half-open connections have filled the SYN queue.
    explanation: >-
      More handshakes are pending than the queue can hold. The counters do not show why: many distant clients, lost ACKs
      and a SYN flood all have this effect. With tcp_syncookies={cookies}, the kernel drops the excess SYNs, whoever
      sent them. The queue is limited by each listener's backlog and, without SYN cookies, by three quarters of
      tcp_max_syn_backlog. Both sysctls also apply to IPv6.
    past:
      # The sysctls of a quiet namespace are not read.
      count: 'max(delta(id, "TCPReqQFullDrop"), other_drops > 0 && cookies == "0" ? other_drops : 0)'
      of: delta(id, "PassiveOpens")
      summary: "{count} SYNs were dropped because the SYN queue was full{in_netns(label)}"
      impact: SYNs were dropped{in_netns(label, 16)}
    evidence:
      drops_per_second: {value: 'per_second', label: Packet drops, unit: packets/s, proves: true}
      drops_beyond_overflows: {value: other_drops, label: Dropped during the check, unit: packets, proves: true}
      dropped: {value: 'delta(id, "TCPReqQFullDrop")', label: Dropped at a listener's backlog, unit: packets}
      tcp_syncookies: {value: cookies, label: net.ipv4.tcp_syncookies}
      tcp_max_syn_backlog: {value: 'sysctl(id, "net.ipv4.tcp_max_syn_backlog")', label: net.ipv4.tcp_max_syn_backlog}
      smallest_backlogs:
        value: >-
          listen_queues.listeners.filter(q, q.netns == id && q.send_q <= 512)
          .map(q, q.process + " " + q.local + " " + string(q.send_q)).tally().take(5)
        label: Smallest backlogs
      namespace: {value: label, label: Network namespace}
    inspect:
      - {run: "nstat -asz TcpExtTCPReqQFullDrop", netns: id}
      - {run: "sysctl net.ipv4.tcp_syncookies", netns: id}
    intermittent: true
    traffic: accepted
    fixes:
      - when: cookies == "0"
        steps:
          - sysctl.set: {netns: "{id}", key: net.ipv4.tcp_syncookies, value: "1"}
          - sysctl.set: {netns: "{id}", key: net.ipv4.tcp_max_syn_backlog, value: "{string(target)}"}
            when: syn_backlog < 65536
            approval: if-unresolved
            notes: This allows more half-open connections. Each listener's own backlog still applies.
    manual_steps:
      - text: List the sources of the half-open connections
        command: show connections state=syn-recv
        run: ss -tn state syn-recv
        netns: id
      - text: If those sources never complete the handshake, this is a flood. Filter it upstream
    explains: [listen-drops, syn-cookies-sent, syn-retransmits, connections-failing]
    notes:
      - "Drops caused by a full accept queue are excluded from this finding and reported as `accept-queue-overflow`."
      - With SYN cookies on, a full SYN queue drops nothing, and is reported as `syn-cookies-sent`.
    sources:
      - "https://docs.kernel.org/networking/snmp_counter.html"
      - "tcp_max_syn_backlog and tcp_syncookies in https://docs.kernel.org/networking/ip-sysctl.html"

  - id: syn-cookies-sent
    title: SYN cookies sent
    keywords: [SYN flood, syncookies, tcp_syncookies]
    each: tcp_ext.namespaces
    as: [id, counters]
    let:
      label: netns_label(id)
      cookies: rate(id, "SyncookiesSent")
      returned: delta(id, "SyncookiesRecv")
      sent: delta(id, "SyncookiesSent")
      flood: returned * 2 < sent
    when: cookies > params.many
    severity:
      critical: cookies > 1000.0
      else: warning
    scope: {netns: id}
    summary: "{label}: sending {cookies} SYN cookies/s; {min(returned, sent)} of {sent} were returned"
    impact: a SYN queue is full; clients are relying on SYN cookies
    resolved: clients are connecting without SYN cookies again
    cause:
      - when: flood
        text: Most handshakes are not being completed. Either the replies are being lost, or this is a SYN flood.
      - text: More clients are connecting at once than the listener's backlog can hold.
    explanation:
      - when: flood
        text: >-
          The SYN queue is full. Most cookies are never returned, which is typical of a SYN flood from spoofed
          addresses. Lost replies have the same effect.
      - text: >-
          The SYN queue is full. Most cookies are returned, so these are real clients and the listener's backlog is too
          small for them. Raise the application's backlog and somaxconn, then restart it.
    past:
      count: sent
      of: delta(id, "PassiveOpens")
      least: 100
      share: 0.01
      summary: a full SYN queue answered {count} SYNs with cookies, and {returned} were returned{in_netns(label)}
      impact: a SYN queue was full{in_netns(label, 16)}
    evidence:
      cookies_per_second: {value: cookies, label: Sent, unit: cookies/s, proves: true}
      sent: {value: sent, label: Sent during the check, unit: cookies}
      returned: {value: returned, label: Returned, unit: cookies}
      failed: {value: 'delta(id, "SyncookiesFailed")', label: Invalid SYN cookies}
      queue_full: {value: 'delta(id, "TCPReqQFullDoCookies")', label: SYN queue was full, unit: times}
      tcp_max_syn_backlog: {value: 'sysctl(id, "net.ipv4.tcp_max_syn_backlog")', label: net.ipv4.tcp_max_syn_backlog}
      fullest:
        value: >-
          listen_queues.listeners.filter(q, q.netns == id)
          .map(q, q.process + " " + q.local + " " + string(q.recv_q) + "/" + string(q.send_q)).tally().take(5)
        label: Listeners and their accept queues
      namespace: {value: label, label: Network namespace}
    inspect:
      - {run: "nstat -asz 'TcpExtSyncookies*'", netns: id}
    manual_steps:
      - text: List the sources of the half-open connections
        command: show connections state=syn-recv
        run: ss -tn state syn-recv
        netns: id
      - text:
          - when: flood
            text: If they are not your clients, filter them upstream
          - text: Raise the application's backlog and net.core.somaxconn, then restart the application
    notes:
      - Clients without TCP timestamps lose window scaling and SACK when they connect with a cookie.
      - "If the listener's Recv-Q exceeds its Send-Q, the accept queue is full, and SYN cookies do not help. See `accept-queue-overflow`."
      - Cookies that were sent in the past are ignored.
    sources:
      - "tcp_syncookies in https://docs.kernel.org/networking/ip-sysctl.html"
      - "https://docs.kernel.org/networking/snmp_counter.html"

  - id: syn-cookies-failed
    title: Invalid SYN cookies
    keywords: [syncookies, SyncookiesFailed]
    each: tcp_ext.namespaces
    as: [id, counters]
    let:
      label: netns_label(id)
      failed: delta(id, "SyncookiesFailed")
    when: rate(id, "SyncookiesFailed") >= 1.0 && failed > delta(id, "SyncookiesRecv")
    severity: info
    scope: {netns: id}
    summary: '{label}: {rate(id, "SyncookiesFailed")} ACKs/s match neither a connection nor a SYN cookie'
    impact: no known impact; invalid SYN cookies are arriving
    resolved: invalid SYN cookies are no longer arriving
    cause: The host is receiving ACKs that do not match any connection, possibly from a port scan or a health check.
    explanation: >-
      After a recent SYN queue overflow, a listener checks every stray ACK for a SYN cookie. Such ACKs come from port
      scans, health checks, or clients whose connection state was lost in a restart or failover.
    present_only: Port scans raise this counter all day, without any impact.
    evidence:
      failed_per_second: {value: 'rate(id, "SyncookiesFailed")', label: Invalid SYN cookies, unit: per second}
      valid: {value: 'delta(id, "SyncookiesRecv")', label: Valid SYN cookies}
      namespace: {value: label, label: Network namespace}
    inspect:
      - {run: "nstat -asz 'TcpExtSyncookies*'", netns: id}
    manual_steps:
      - text: Capture the resets that this host sends in reply, to identify the senders (requires tcpdump)
        run: >-
          nsenter -t {netns.namespaces[id].pid} -n tcpdump -pnni any -c 20 'tcp[13]&4!=0 or (ip6[6]=6 and ip6[53]&4!=0)'
    notes:
      - "A plain SYN flood does not cause invalid cookies, because its SYNs are never followed by an ACK. See `syn-cookies-sent`."
    sources:
      - "https://docs.kernel.org/networking/snmp_counter.html"
