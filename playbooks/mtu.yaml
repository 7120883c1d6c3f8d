name: mtu
title: Path MTU
description: Are large packets being lost on a path where small ones get through?
probes: [tcp_retransmits, tcp_ext, sysctl_net, netns]

findings:
  - id: pmtu-black-hole
    title: Path MTU black hole
    keywords: [MTU, PMTUD, MSS, tcp_mtu_probing, blackhole]
    each: tcp_retransmits.paths
    as: p
    let:
      hanging: tcp_retransmits.connections.filter(c, c.netns == p.netns && c.peer_address == p.address && c.tries >= 3)
      probing: sysctl(p.netns, "net.ipv4.tcp_mtu_probing")
      small_answered: '"small" in p.answered && p.answered["small"]'
      large_answered: '"large" in p.answered && p.answered["large"]'
      # If ping is filtered, the evidence is a smaller segment that arrived after full-size ones were lost three times.
      smaller_arrived: hanging.exists(c, c.sacked > 0)
      # A black hole would have stopped the first full-sized segment.
      peers_gone: size(hanging) > 0 && hanging.all(c, c.large_acknowledged)
      # On a server with many clients, a few always disappear before the first response arrives.
      few_stalled: >-
        10 * tcp_retransmits.connections.filter(c, c.netns == p.netns && c.tries >= 3
        && !c.large_acknowledged).size() < counter(p.netns, "CurrEstab")
      stalled: size(hanging)
      ping_size: p.size - 128
      header_size: 'p.address.contains(":") ? 48 : 28'
    # Both ping sizes were sent twice, in the same second and through the same next hop.
    when: >-
      !large_answered
      && (small_answered ? !p.answered["large"]
      : peers_gone
      ? not_applicable("the peers received large packets before they stopped responding, so they have probably gone
      away")
      : few_stalled
      ? not_applicable("only a few of many connections are stalled, and their peers do not answer ping, so they have
      probably gone away")
      : smaller_arrived
      || unknown(p.address + " does not answer ping, so it may be down, or only large packets may be lost"))
    whole: false
    severity:
      critical: small_answered
      else: warning
    scope:
      netns: p.netns
      peer: p.address
    summary:
      - when: stalled == 1
        text: >-
          {p.netns_label}: {p.size}-byte packets to {p.address} are being lost while small ones arrive; {stalled}
          connection is stalled
      - text: >-
          {p.netns_label}: {p.size}-byte packets to {p.address} are being lost while small ones arrive; {stalled}
          connections are stalled
    impact:
      - when: stalled > 1
        text: "{about(stalled)} connections to {p.address} are stalled"
      - text: large transfers to {p.address} are stalling
    resolved: large transfers to {p.address} are working again
    cause: Packets of {p.size} bytes are being dropped on the path without an ICMP error (path MTU black hole).
    explanation: >-
      The path MTU is below {p.size} bytes, but path MTU discovery is not working. Either the ICMP errors
      ("fragmentation needed", or "packet too big" for IPv6) are filtered, or a bridge, tunnel or switch with a smaller
      MTU is dropping packets silently. Connections open and small requests succeed, but the first large one hangs.
    present_only: It needs connections that are stalled now.
    evidence:
      connections_that_hang: {value: stalled, label: Stalled, unit: connections, proves: true}
      bytes_waiting: {value: "hanging.map(c, c.send_q).sum()", label: Queued data, unit: bytes}
      large_bytes: {value: p.size, label: Lost packet size, unit: bytes}
      large_answered: {value: large_answered, label: Large packets arrive}
      small_answered: {value: small_answered, label: Small packets arrive}
      smaller_segments_arrived: {value: smaller_arrived, label: Smaller segments arrive}
      connections:
        value: hanging.map(c, c.local + " > " + c.peer + ", " + string(c.tries) + " retries").take(5)
        label: Examples
      tcp_mtu_probing: {value: probing, label: net.ipv4.tcp_mtu_probing}
      namespace: {value: p.netns_label, label: Network namespace}
    inspect:
      - {run: "ss -tino | grep -A 1 -F -- {p.address}", netns: p.netns}
    traffic: peer
    fixes:
      - when: probing == "0"
        steps:
          - sysctl.set:
              netns: "{p.netns}"
              key: net.ipv4.tcp_mtu_probing
              value: "1"
            notes: >-
              This also helps the connections that are already stalled, over IPv4 and IPv6. Each new one still stalls for
              a few seconds, so the finding can remain.
    manual_steps:
      - text: Vary the ping size (-s) to find the largest packet that gets a reply
        run: "ping -c 2 -M do -s {ping_size} {p.address}"
        netns: p.netns
      - text: >-
          Set the MTU to that size plus {header_size} bytes of headers, or clamp the MSS at the
          tunnel
      - text:
          - when: p.address.contains(":")
            text: Allow ICMPv6 type 2 (packet too big) through the firewalls on the path
          - text: Allow ICMP type 3 code 4 (fragmentation needed) through the firewalls on the path
    explains: [retransmission-spike, peer-silent, path-large-packets-lost, path-old-connections-hang]
    notes:
      - >-
        If small packets get no reply either, the peer is down. When ping is filtered, netdiag reports a black hole only
        if the peer has acknowledged a later, smaller segment.
      - >-
        A client that loses its network during a download is not reported, because it has already acknowledged large
        packets.
      - >-
        Random packet loss is unlikely to trigger this finding, because netdiag tests twice with both small and large
        packets.
      - If the ICMP errors get through, the kernel learns the path MTU and connections do not stall.
    sources:
      - RFC 1191, RFC 2923, RFC 8201; ping(8), -M do
