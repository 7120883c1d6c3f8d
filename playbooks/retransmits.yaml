name: retransmits
title: Retransmissions
about: Is TCP retransmitting, and to which peers?
params:
  percent:
    type: number
    about: the percentage of retransmitted segments that counts as too high
    default: 1
    min: 0.01
    max: 100
probes: [tcp_ext, tcp_retransmits, netns]

findings:
  - id: retransmission-spike
    title: High retransmission rate
    keywords: [retransmits, retransmissions, packet loss, RetransSegs]
    traits: {layer: connection, rank: symptom}
    each: tcp_ext.namespaces
    as: [id, counters]
    let:
      label: 'id in netns.namespaces ? netns.namespaces[id].label : "net:[" + id + "]"'
      # Retransmitted SYNs have their own finding. Kernels before 3.15 do not count them separately.
      again: >-
        delta(id, "RetransSegs") - ("TCPSynRetrans" in counters.value ? delta(id, "TCPSynRetrans") : 0)
      sent: delta(id, "OutSegs")
      percent: 100.0 * double(again) / double(max(1, sent))
      here: tcp_retransmits.connections.filter(c, c.netns == id && c.state == "ESTAB")
      # A lossy path causes many recoveries, and also drops retransmissions. A transfer that overshoots a queue loses
      # more at once than the 45 segments of one GSO packet.
      failed_retries: delta(id, "TCPLostRetransmit") + delta(id, "TCPTimeouts")
      in_bursts: >-
        "TCPSackRecovery" in counters.value && again > 50 * max(1, delta(id, "TCPSackRecovery"))
        && again > 50 * failed_retries
    # On a quiet host, one retransmission exceeds 1%. A single dead peer causes fewer than 20.
    when: (sent >= 1000 && percent > params.percent) || (again >= 20 && percent > 5.0 * params.percent)
    severity:
      critical: sent >= 1000 && percent > 5.0 * params.percent && !in_bursts
      warning: "!in_bursts"
      else: info
    past:
      count: again
      of: sent
      least: 100
      share: 0.01
      when: percent > 5.0 * params.percent
      # A bulk transfer that fills a shaped link retransmits several percent, without harming anyone.
      warning: percent > 20.0 * params.percent && !in_bursts
      say: '{count} of {sent} TCP segments were retransmitted{label == "host" ? "" : " in " + label}'
      harm: 'TCP lost packets{label == "host" ? "" : label.size() < 17 ? " in " + label : " in a container"}'
    scope:
      netns: id
    evidence:
      percent: percent
      segments_sent_again: again
      segments_sent: sent
      timeouts: delta(id, "TCPTimeouts")
      lost_again: delta(id, "TCPLostRetransmit")
      peers: here.map(c, c.peer_address).tally().take(5)
      connections: >-
        here.map(c, c.local + " > " + c.peer + ", retries " + string(c.tries) + ", retransmitted " +
        string(c.resent)).take(10)
      namespace: label
    inspect:
      - {run: "nstat -asz TcpRetransSegs TcpOutSegs", netns: id}
    say: "{label}: {percent}% of segments were retransmitted ({again} of {sent})"
    because: >-
      Segments or their ACKs are being lost. If one peer stands out in the evidence, check the path to it. If all peers
      are affected, check this host's interfaces and queues first, then the network. Applications see the loss as
      latency: a fast retransmit costs a round trip, and a retransmission timeout at least 200 ms.
    harm: >-
      {label == "host" ? "TCP is retransmitting " + about(percent) + "% of its segments" : "TCP is retransmitting in " +
      label}
    relief: the retransmission rate is back to normal
    short: "Packet loss is slowing connections down: {about(percent)}% of TCP segments have to be retransmitted."
    units:
      percent: {label: Retransmission rate, unit: "%"}
      segments_sent_again: {label: Segments retransmitted}
      segments_sent: {label: Segments sent}
      timeouts: {label: Timeouts}
      lost_again: {label: Lost retransmissions, unit: segments}
      peers: {label: Peers}
      connections: {label: Examples}
      namespace: {label: Network namespace}
    by_hand:
      - say: Check whether one peer stands out
        run: "nsenter -t {netns.namespaces[id].pid} -n ss -tin | grep -B 1 retrans: | tail -n 30"
      - say: If so, check the path to that peer. Otherwise, look for errors and drops on this host's interfaces
        run: ip -s -s link
    looks_like:
      - "Retransmitted SYNs are excluded from this rate and reported as `syn-retransmits`."
      - "A bulk transfer loses a burst of segments when it overshoots a queue. If it loses over 50 at a time, with almost no timeouts or lost retransmissions, the severity is info."
      - "An occasional retransmission on a quiet host is ignored. netdiag needs to see at least 1,000 segments or 20 retransmissions."
    sources:
      - "https://docs.kernel.org/networking/snmp_counter.html"
      - RFC 6298

  - id: syn-retransmits
    title: SYNs are being retransmitted
    keywords: [retransmits, TCPSynRetrans, connect timeout]
    traits: {layer: connection, rank: symptom}
    each: tcp_ext.namespaces
    as: [id, counters]
    let:
      label: 'id in netns.namespaces ? netns.namespaces[id].label : "net:[" + id + "]"'
      again: delta(id, "TCPSynRetrans")
      opening: tcp_retransmits.connections.filter(c, c.netns == id && c.state == "SYN-SENT")
    when: again >= 5 && rate(id, "TCPSynRetrans") >= 1.0 && again * 10 > delta(id, "ActiveOpens") + delta(id, "PassiveOpens")
    severity: info
    past:
      count: again
      of: delta(id, "ActiveOpens") + delta(id, "PassiveOpens")
      least: 50
      share: 0.1
      warning: false
      say: '{count} SYNs and SYN-ACKs were retransmitted{label == "host" ? "" : " in " + label}'
      harm: 'SYNs were retransmitted{label == "host" ? "" : label.size() < 17 ? " in " + label : " in a container"}'
    scope:
      netns: id
    evidence:
      sent_again: again
      sent_again_per_second: rate(id, "TCPSynRetrans")
      connects: delta(id, "ActiveOpens")
      accepted: delta(id, "PassiveOpens")
      towards: opening.map(c, c.peer).tally().take(10)
      namespace: label
    inspect:
      - {run: "nstat -asz TcpExtTCPSynRetrans TcpActiveOpens TcpPassiveOpens", netns: id}
    say: '{label}: {rate(id, "TCPSynRetrans")} SYNs and SYN-ACKs are being retransmitted per second'
    because: >-
      TCPSynRetrans does not show which connections are affected or why, and port scans also increase it.
      `connections-failing` identifies the connections and traces them.
    harm: >-
      {rate(id, "TCPSynRetrans") >= 1.5 ? about(rate(id, "TCPSynRetrans")) + " SYNs/s are being retransmitted" : "a few
      SYNs are being retransmitted"}{label == "host" ? "" : label.size() < 17 ? " in " + label : " in a container"}
    relief: SYNs are no longer being retransmitted
    short: Handshake packets are going unanswered and have to be resent.
    units:
      sent_again_per_second: {label: Retransmitted, unit: SYNs/s, proves: true}
      sent_again: {label: Retransmitted during the check, unit: SYNs}
      connects: {label: Outgoing, unit: connections}
      accepted: {label: Incoming, unit: connections}
      towards: {label: Peers}
      namespace: {label: Network namespace}
    by_hand:
      - say: List the affected connections
        run: "nsenter -t {netns.namespaces[id].pid} -n ss -tnp state syn-sent state syn-recv"
    looks_like:
      - "A full accept queue can also trigger this finding, because the server retransmits its SYN-ACKs. See `accept-queue-overflow`."
      - "A SYN flood can also trigger this finding, because the server's SYN-ACKs go unanswered. See `syn-queue-full` and `syn-cookies-sent`."
      - "Occasional retransmissions are ignored, up to one for every ten new connections."
    sources:
      - "TCPSynRetrans in https://docs.kernel.org/networking/snmp_counter.html"

  - id: socket-backlog-drops
    title: Socket backlog drops
    keywords: [TCPBacklogDrop, tcp_rmem]
    each: tcp_ext.namespaces
    as: [id, counters]
    let:
      label: 'id in netns.namespaces ? netns.namespaces[id].label : "net:[" + id + "]"'
    when: rate(id, "TCPBacklogDrop") >= 1.0
    severity: warning
    past:
      count: delta(id, "TCPBacklogDrop")
      of: delta(id, "InSegs")
      least: 50
      say: '{count} segments were dropped at locked sockets (TCPBacklogDrop){label == "host" ? "" : " in " + label}'
      harm: busy sockets dropped packets
    scope:
      netns: id
    evidence:
      dropped_per_second: rate(id, "TCPBacklogDrop")
      dropped: delta(id, "TCPBacklogDrop")
      namespace: label
    inspect:
      - {run: "nstat -asz TcpExtTCPBacklogDrop", netns: id}
    say: '{label}: {rate(id, "TCPBacklogDrop")} segments/s are being dropped at locked sockets (TCPBacklogDrop)'
    because: >-
      While a process holds a socket's lock, for example during a long send or receive, incoming segments wait in the
      socket's backlog. The kernel drops them once they exceed the socket's buffer sizes. The network is not the cause.
    harm: >-
      busy sockets are dropping {rate(id, "TCPBacklogDrop") >= 1.5 ? about(rate(id, "TCPBacklogDrop")) + " packets/s" :
      "a few packets"}
    relief: busy sockets are no longer dropping packets
    short: A process is keeping its socket locked while more data arrives than the socket can buffer.
    units:
      dropped_per_second: {label: Packet drops, unit: packets/s, proves: true}
      dropped: {label: Dropped during the check, unit: packets}
      namespace: {label: Network namespace}
    by_hand:
      - say: Find the socket that is dropping packets. The number after "d" in skmem is its drop count
        run: "nsenter -t {netns.namespaces[id].pid} -n ss -tnmp | grep -B 1 ',d[1-9]'"
      - say: >-
          Make the process read and write in smaller chunks, or raise the maximum receive buffer (the last value of
          tcp_rmem)
        run: "nsenter -t {netns.namespaces[id].pid} -n sysctl net.ipv4.tcp_rmem"
    looks_like:
      - "Packet loss on the network does not trigger this finding, because TCPBacklogDrop only counts segments that reached the host."
    sources:
      - tcp_add_backlog() in linux net/ipv4/tcp_ipv4.c

  - id: receiver-stalls
    title: Slow readers (zero window)
    keywords: [zero window, slow consumer]
    each: tcp_ext.namespaces
    as: [id, counters]
    let:
      label: 'id in netns.namespaces ? netns.namespaces[id].label : "net:[" + id + "]"'
    when: rate(id, "TCPZeroWindowDrop") >= 1.0 || rate(id, "TCPToZeroWindowAdv") >= 10.0
    severity: info
    present_only: Closed windows are ordinary flow control, which only matters while a transfer is slow.
    scope:
      netns: id
    evidence:
      closed_per_second: rate(id, "TCPToZeroWindowAdv")
      opened_per_second: rate(id, "TCPFromZeroWindowAdv")
      dropped_per_second: rate(id, "TCPZeroWindowDrop")
      namespace: label
    inspect:
      - {run: "nstat -asz TcpExtTCPToZeroWindowAdv TcpExtTCPZeroWindowDrop", netns: id}
    say: '{label}: receive windows are closing {rate(id, "TCPToZeroWindowAdv")} times per second'
    because: >-
      Processes in this namespace are reading more slowly than their peers send, so TCP advertises a zero window to
      pause the senders. The network is not the bottleneck.
    harm: slow readers are throttling their senders
    relief: processes are keeping up with incoming data
    short: Processes are reading more slowly than their peers send, so TCP is advertising a zero window.
    units:
      closed_per_second: {label: Window closed, unit: times per second}
      opened_per_second: {label: Window reopened, unit: times per second}
      dropped_per_second: {label: Packet drops, unit: packets/s}
      namespace: {label: Network namespace}
    by_hand:
      - say: List the connections with the most unread data (Recv-Q, column 2)
        run: "nsenter -t {netns.namespaces[id].pid} -n ss -Htnp | sort -nk 2 | tail"
    looks_like:
      - "Packet loss also slows senders down, but it does not cause a zero window. See `retransmission-spike`."
    sources:
      - tcp_select_window() in linux net/ipv4/tcp_output.c

measures:
  - id: retransmitted-share
    title: Retransmitted segments
    unit: "%"
    each: tcp_ext.namespaces
    as: [id, counters]
    # With few segments, the percentage is mostly noise.
    where: id in netns.namespaces && delta(id, "OutSegs") >= 1000
    scope:
      namespace: netns.namespaces[id].label
    value: 100.0 * double(delta(id, "RetransSegs")) / double(delta(id, "OutSegs"))
    notable: 1
