name: syn-flood
title: SYN floods
about: Are half-open connections overflowing a SYN queue?
params:
  many:
    type: number
    about: how many SYN cookies per second count as too many
    default: 1
    min: 0
probes: [tcp_ext, listen_queues, sysctl_net, netns]

findings:
  - id: syn-queue-full
    title: SYN queue overflow
    keywords: [SYN flood, tcp_max_syn_backlog, SYN_RECV, half-open]
    each: tcp_ext.namespaces
    as: [id, counters]
    let:
      label: 'id in netns.namespaces ? netns.namespaces[id].label : "net:[" + id + "]"'
      cookies: sysctl(id, "net.ipv4.tcp_syncookies")
      # Old kernels also count tcp_tw_recycle's drops here, which the `timestamps` playbook reports.
      by_stamp: '"PAWSPassive" in counters.delta ? counters.delta["PAWSPassive"] : 0'
      beyond: delta(id, "ListenDrops") - delta(id, "ListenOverflows") - by_stamp
    # Without SYN cookies, a SYN is dropped at the listener's backlog (TCPReqQFullDrop), or at three quarters of
    # tcp_max_syn_backlog, which only ListenDrops counts.
    when: delta(id, "TCPReqQFullDrop") > 0 || (beyond > 0 && cookies == "0")
    severity: critical
    past:
      # The sysctls of a quiet namespace are not read.
      count: 'max(delta(id, "TCPReqQFullDrop"), beyond > 0 && cookies == "0" ? beyond : 0)'
      of: delta(id, "PassiveOpens")
      say: '{count} SYNs were dropped because the SYN queue was full{label == "host" ? "" : " in " + label}'
      harm: 'SYNs were dropped{label == "host" ? "" : label.size() < 17 ? " in " + label : " in a container"}'
    scope:
      netns: id
    evidence:
      dropped: delta(id, "TCPReqQFullDrop")
      drops_beyond_overflows: beyond
      drops_per_second: rate(id, "ListenDrops")
      tcp_syncookies: cookies
      tcp_max_syn_backlog: sysctl(id, "net.ipv4.tcp_max_syn_backlog")
      smallest_backlogs: >-
        listen_queues.listeners.filter(q, q.netns == id && q.send_q <= 512)
        .map(q, q.process + " " + q.local + " " + string(q.send_q)).tally().take(5)
      namespace: label
    inspect:
      - {run: "nstat -asz TcpExtTCPReqQFullDrop", netns: id}
      - {run: "sysctl net.ipv4.tcp_syncookies", netns: id}
    say: "{label}: the SYN queue is full, and {beyond} SYNs were dropped during the check (tcp_syncookies={cookies})"
    because: >-
      Handshakes are starting faster than they complete, because of a SYN flood from spoofed addresses or because
      clients' ACKs are being lost. With tcp_syncookies={cookies}, the kernel drops the excess SYNs, including those
      from legitimate clients. The queue is limited by each listener's backlog and, without SYN cookies, by three
      quarters of tcp_max_syn_backlog. Both sysctls also apply to IPv6.
    harm: >-
      {rate(id, "ListenDrops") >= 1.5 ? about(rate(id, "ListenDrops")) + " SYNs/s are being dropped" : "a few SYNs are
      being dropped"}{label == "host" ? "" : label.size() < 17 ? " in " + label : " in a container"}
    relief: SYNs are no longer being dropped
    short: 'Half-open connections have filled the SYN queue{cookies == "0" ? ", and SYN cookies are off" : ""}.'
    units:
      drops_per_second: {label: Packet drops, unit: packets/s, proves: true}
      drops_beyond_overflows: {label: Dropped during the check, unit: packets, proves: true}
      dropped: {label: Dropped at a full SYN queue, unit: packets, proves: true}
      tcp_syncookies: {label: net.ipv4.tcp_syncookies}
      tcp_max_syn_backlog: {label: net.ipv4.tcp_max_syn_backlog}
      smallest_backlogs: {label: Smallest backlogs}
      namespace: {label: Network namespace}
    by_hand:
      - say: List the sources of the half-open connections
        run: "nsenter -t {netns.namespaces[id].pid} -n ss -tn state syn-recv"
      - say: If those sources never complete the handshake, this is a flood. Filter it upstream
    explains: [listen-drops, syn-cookies-sent, syn-retransmits, connections-failing]
    offer:
      - action: sysctl.set
        when: cookies == "0"
        with:
          netns: "{id}"
          key: net.ipv4.tcp_syncookies
          value: "1"
        say: This lets legitimate clients connect. The flood itself has to be filtered upstream.
        then:
          action: sysctl.set
          when: int(sysctl(id, "net.ipv4.tcp_max_syn_backlog")) < 65536
          with:
            netns: "{id}"
            key: net.ipv4.tcp_max_syn_backlog
            value: "{string(min(65536, max(4096, 2 * int(sysctl(id, \"net.ipv4.tcp_max_syn_backlog\")))))}"
          say: This allows more half-open connections. Each listener's own backlog still applies.
    looks_like:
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
      label: 'id in netns.namespaces ? netns.namespaces[id].label : "net:[" + id + "]"'
      cookies: rate(id, "SyncookiesSent")
      returned: delta(id, "SyncookiesRecv")
      sent: delta(id, "SyncookiesSent")
    when: cookies > params.many
    severity:
      critical: cookies > 1000.0
      else: warning
    past:
      count: sent
      of: delta(id, "PassiveOpens")
      least: 100
      share: 0.01
      say: >-
        a full SYN queue answered {count} SYNs with cookies, and {returned} were returned{label == "host" ? "" : " in "
        + label}
      harm: 'a SYN queue was full{label == "host" ? "" : label.size() < 17 ? " in " + label : " in a container"}'
    scope:
      netns: id
    evidence:
      cookies_per_second: cookies
      sent: sent
      returned: returned
      failed: delta(id, "SyncookiesFailed")
      queue_full: delta(id, "TCPReqQFullDoCookies")
      tcp_max_syn_backlog: sysctl(id, "net.ipv4.tcp_max_syn_backlog")
      fullest: >-
        listen_queues.listeners.filter(q, q.netns == id)
        .map(q, q.process + " " + q.local + " " + string(q.recv_q) + "/" + string(q.send_q)).tally().take(5)
      namespace: label
    inspect:
      - {run: "nstat -asz 'TcpExtSyncookies*'", netns: id}
    say: "{label}: sending {cookies} SYN cookies/s; {returned} of {sent} were returned"
    because: >-
      The SYN queue is full. {returned * 2 < sent ? "Most cookies are never returned, which is typical of a SYN flood
      from spoofed addresses. Filter the flood upstream." : "Most cookies are returned, so these are real clients and the
      listener's backlog is too small for them. Raise the application's backlog and somaxconn, then restart it."}
      Clients without TCP timestamps lose window scaling and SACK when they connect with a cookie.
    harm: a SYN queue is full; clients are relying on SYN cookies
    relief: clients are connecting without SYN cookies again
    short: >-
      {returned * 2 < sent ? "A SYN flood is filling the queue with half-open connections." : "More clients are
      connecting at once than the listener's backlog can hold."}
    units:
      cookies_per_second: {label: Sent, unit: cookies/s, proves: true}
      sent: {label: Sent during the check, unit: cookies}
      returned: {label: Returned, unit: cookies}
      failed: {label: Invalid SYN cookies}
      queue_full: {label: SYN queue was full, unit: times}
      tcp_max_syn_backlog: {label: net.ipv4.tcp_max_syn_backlog}
      fullest: {label: Listeners and their accept queues}
      namespace: {label: Network namespace}
    by_hand:
      - say: List the sources of the half-open connections
        run: "nsenter -t {netns.namespaces[id].pid} -n ss -tn state syn-recv"
      - say: >-
          {returned * 2 < sent ? "Filter those addresses upstream" : "Raise the application's backlog and
          net.core.somaxconn, then restart the application"}
    looks_like:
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
      label: 'id in netns.namespaces ? netns.namespaces[id].label : "net:[" + id + "]"'
      failed: delta(id, "SyncookiesFailed")
    when: rate(id, "SyncookiesFailed") >= 1.0 && failed > delta(id, "SyncookiesRecv")
    severity: info
    present_only: Port scans raise this counter all day, without any impact.
    scope:
      netns: id
    evidence:
      failed_per_second: rate(id, "SyncookiesFailed")
      valid: delta(id, "SyncookiesRecv")
      namespace: label
    inspect:
      - {run: "nstat -asz 'TcpExtSyncookies*'", netns: id}
    say: '{label}: {rate(id, "SyncookiesFailed")} ACKs/s match neither a connection nor a SYN cookie'
    because: >-
      After a recent SYN queue overflow, a listener checks every stray ACK for a SYN cookie. Such ACKs come from port
      scans, health checks, or clients whose connection state was lost in a restart or failover.
    harm: no known impact; invalid SYN cookies are arriving
    relief: invalid SYN cookies are no longer arriving
    short: The host is receiving ACKs that do not match any connection, possibly from a port scan or a health check.
    units:
      failed_per_second: {label: Invalid SYN cookies, unit: per second}
      valid: {label: Valid SYN cookies}
      namespace: {label: Network namespace}
    by_hand:
      - say: Capture the resets that this host sends in reply, to identify the senders (requires tcpdump)
        run: >-
          nsenter -t {netns.namespaces[id].pid} -n tcpdump -pnni any -c 20 'tcp[13]&4!=0 or (ip6[6]=6 and ip6[53]&4!=0)'
    looks_like:
      - "A plain SYN flood does not cause invalid cookies, because its SYNs are never followed by an ACK. See `syn-cookies-sent`."
    sources:
      - "https://docs.kernel.org/networking/snmp_counter.html"
