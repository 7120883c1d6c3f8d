name: rp-filter
title: Reverse path filter
description: Is rp_filter dropping IPv4 packets because the route back to their source uses another interface?
on_path: [router, server]
probes: [rp_filter, tcp_ext, netns, sysctl_net, routes, links]

findings:
  - id: rp-filter-drops
    title: Strict reverse path filter is dropping packets
    keywords: [rp_filter, RPF, asymmetric routing]
    traits: {layer: route, rank: symptom}
    each: tcp_ext.namespaces
    as: [id, counters]
    let:
      dropped: delta(id, "IPReversePathFilter")
      filter: >-
        dropped > 0 && id in rp_filter.namespaces ? rp_filter.namespaces[id]
        : dyn(unknown("rp_filter cannot be read in a namespace that is dropping packets"))
      strict: filter.strict
      label: netns_label(id)
      senders: filter.asymmetric
      internal_links: links.links.filter(l, l.name in filter.strict_internal)
      unanswered_packets: internal_links.map(l, l.delta.rx_packets - l.delta.tx_packets)
      # An internal interface received about as many more packets than it sent as the filter dropped.
      one_way: label == "host" && unanswered_packets.exists(n, n * 2 >= dropped && n <= dropped * 2)
      # The drops are not on an uplink, where spoofed packets arrive.
      dropped_internally: size(filter.uplinks) > 0 && (size(filter.strict_uplinks) == 0 || one_way)
      # The counter includes spoofed packets on an uplink and sources without a route, and loose mode is no fix for
      # either. Recordings of earlier releases have no routes, and keep their offer.
      asymmetric: dropped > 1 && (size(senders) > 0 || filter.uplinks == null || dropped_internally)
      # The larger value applies, so it is enough to change the one interface that drops, if a sysctl key can name it.
      interface: filter.dropping_interface
      single_interface: interface.matches("^[A-Za-z0-9_-]+$")
      per_second: rate(id, "IPReversePathFilter")
    when: dropped > 0 && size(strict) > 0
    whole: false
    severity:
      # Internet-facing hosts receive an occasional spoofed packet.
      warning: dropped >= 3
      else: info
    scope: {netns: id}
    summary: >-
      {label}: the strict reverse path filter is dropping {per_second} packets/s (rp_filter=1 on {listing(strict, 5)})
    impact:
      - when: dropped < 3
        text: no known impact; a few packets were dropped
      - text: "{about(per_second)} incoming packets/s are being dropped"
    resolved: the reverse path filter is no longer dropping packets
    cause:
      - when: size(senders) > 0
        text: >-
          Strict rp_filter is dropping packets from {senders[0].address}: they arrive on {senders[0].interface}, but the
          route back uses {senders[0].reply_interface}.
      - text: >-
          The strict reverse path filter (rp_filter=1) is dropping packets whose source has no route on the same
          interface.
    explanation: >-
      Packets are arriving on one interface while the route back to their source uses another. In strict mode, the
      kernel silently drops them. The effective mode is the higher of net.ipv4.conf.all.rp_filter and the interface's
      own value, and 1 means strict. Asymmetric routing is common with tunnels, multiple uplinks and direct server
      return. Clients see connections hang, and an IPVS load balancer shows them in SYN_RECV.
    past:
      count: dropped
      of: delta(id, "IpInReceives")
      least: 50
      share: 0.005
      summary: the reverse path filter (rp_filter) dropped {count} packets{in_netns(label)}
      impact: the reverse path filter dropped incoming packets
    evidence:
      dropped_per_second: {value: 'per_second', label: Packet drops, unit: packets/s, proves: true}
      dropped: {value: dropped, label: Dropped during the check, unit: packets, proves: true}
      strict_interfaces: {value: strict.take(20), label: Strict on}
      senders: {value: "senders.map(s, s.address).take(5)", label: Senders}
      rp_filter_all: {value: filter.all, label: net.ipv4.conf.all.rp_filter}
      namespace: {value: label, label: Network namespace}
    inspect:
      - {run: "nstat -asz TcpExtIPReversePathFilter", netns: id}
      - {run: 'sysctl -a -r ''\.rp_filter$''', netns: id}
    traffic: received
    fixes:
      - when: asymmetric && single_interface
        steps:
          - sysctl.set: {netns: "{id}", key: "net.ipv4.conf.{interface}.rp_filter", value: "2"}
            notes: Loose mode still drops packets from sources that have no route.
      - when: asymmetric && !single_interface
        steps:
          - sysctl.set: {netns: "{id}", key: net.ipv4.conf.all.rp_filter, value: "2"}
            notes: >-
              This applies to all interfaces, because the kernel uses the larger of `all` and the interface's own value.
              Loose mode still drops packets from sources that have no route.
    manual_steps:
      - when: size(senders) == 0
        text: Turn on logging of the dropped packets
        run: sysctl -w net.ipv4.conf.all.log_martians=1
        netns: id
      - when: size(senders) == 0
        text: Read their source addresses (after "src=" or "from"). Spoofed packets are dropped in the same way
        command: tail kernel martian
        run: dmesg -T | grep martian | tail
      - when: size(senders) == 0
        text: Turn logging off again, because it can flood the kernel log
        run: sysctl -w net.ipv4.conf.all.log_martians=0
        netns: id
      - text: If routing should be symmetric, fix the return route instead of relaxing the filter
    explains: [ipvs-blackhole-real-server, path-source-refused]
    notes:
      - "An interface with rp_filter=1 is not in strict mode if net.ipv4.conf.all.rp_filter is 2, because the larger value applies."
      - >-
        Spoofed packets raise the same counter, so the fix needs more evidence: drops on an interface other than that
        of the default route, or a three-second header capture that shows senders whose route back uses a gateway on
        another interface. A sender in an attached network must also retransmit its SYN. The capture needs python3.
        Otherwise, `netdiag path` from an affected client proves the cause and offers the fix.
      - Loose mode also drops packets from sources without a route. See `rp-filter-unroutable`.
      - This check covers IPv4 only. IPv6 has no rp_filter sysctl, and uses firewall rules for the same purpose.
    sources:
      - "rp_filter in https://docs.kernel.org/networking/ip-sysctl.html"
      - RFC 3704

  - id: rp-filter-unroutable
    title: Packets are arriving from unroutable sources
    keywords: [rp_filter, RPF, spoofing]
    each: tcp_ext.namespaces
    as: [id, counters]
    let:
      dropped: delta(id, "IPReversePathFilter")
      filter: >-
        dropped > 0 && id in rp_filter.namespaces ? rp_filter.namespaces[id]
        : dyn(unknown("rp_filter cannot be read in a namespace that is dropping packets"))
      label: netns_label(id)
    when: dropped > 0 && size(filter.strict) == 0
    whole: false
    severity: info
    scope: {netns: id}
    summary: >-
      {label}: the reverse path filter is dropping {rate(id, "IPReversePathFilter")} packets/s from sources that have no
      route
    impact: no impact unless a route is missing
    resolved: no packets are arriving from unroutable sources
    cause: Packets are arriving from sources that this host has no route to.
    explanation: >-
      In loose mode, the filter drops packets whose source has no route at all. Either the sources are spoofed, or a
      route is missing, often the default route. On an interface without an IPv4 address, such as an unnumbered tunnel,
      loose mode behaves like strict mode.
    present_only: Past drops are reported as `rp-filter-drops`.
    evidence:
      dropped_per_second: {value: 'rate(id, "IPReversePathFilter")', label: Packet drops, unit: packets/s}
      dropped: {value: dropped, label: Dropped during the check, unit: packets}
      loose_interfaces: {value: filter.loose.take(20), label: Loose on}
      rp_filter_all: {value: filter.all, label: net.ipv4.conf.all.rp_filter}
      namespace: {value: label, label: Network namespace}
    inspect:
      - {run: "nstat -asz TcpExtIPReversePathFilter", netns: id}
      - {run: "ip -4 route show", netns: id}
    manual_steps:
      - text: Turn on logging of the dropped packets
        run: sysctl -w net.ipv4.conf.all.log_martians=1
        netns: id
      - text: Read their source addresses (after "src=" or "from")
        command: tail kernel martian
        run: dmesg -T | grep martian | tail
      - text: Turn logging off again, because it can flood the kernel log
        run: sysctl -w net.ipv4.conf.all.log_martians=0
        netns: id
      - text: Add the missing route, often the default route. Spoofed sources need no action
    notes:
      - If an interface is in strict mode, asymmetric routing is the more likely cause. See `rp-filter-drops`.
      - This check covers IPv4 only. IPv6 has no rp_filter sysctl.
    sources:
      - "rp_filter in https://docs.kernel.org/networking/ip-sysctl.html"
