# Link speed, provider limits and load.
findings:
  - id: card-linked-slowly
    title: NIC is running below its maximum speed
    keywords: [link speed, autonegotiation, duplex]
    each: links.links
    as: l
    let:
      # NICs with these drivers usually exceed 1 Gbit/s, so their link modes are checked at that speed too.
      multi_gigabit: >-
        l.driver in ["ixgbe", "i40e", "ice", "mlx4_core", "mlx5_core", "bnx2x", "bnxt_en", "qede", "cxgb4", "sfc",
        "be2net", "atlantic"]
      # NICs with these drivers support at least 1 Gbit/s.
      gigabit: multi_gigabit || l.driver in ["igb", "igc", "tg3", "bnx2", "mlx4_en", "e1000e"]
      max_speed: dyn(nics.nics[l.name].fastest)
      partner_speed: dyn(nics.nics[l.name].partner_fastest)
      partner_is_faster: >-
        partner_speed == null ? not_applicable("the link partner of " + l.name + " advertises no link modes")
        : partner_speed > l.speed
      could_be_faster: >-
        max_speed == null ? not_applicable("the driver of " + l.name + " does not report its link modes")
        : max_speed > l.speed && (l.speed <= 100 || partner_is_faster)
      slow_for_driver: l.speed <= 100 && gigabit
      slow_for_link_modes: >-
        (l.speed <= 100 || (l.speed <= 1000 && multi_gigabit))
        && (l.name in nics.nics ? could_be_faster : unknown("the link modes of " + l.name + " were not read"))
    where: l.physical && l.admin_up
    when: >-
      l.carrier
      && (l.speed == null ? not_applicable(l.name + " reports no speed")
      : l.duplex == "half" || slow_for_driver || slow_for_link_modes)
    # A damaged cable often still works at 100 Mbit/s, which needs only two of its four pairs.
    severity: warning
    scope:
      interface: l.name
    summary: "{l.name} is running at {l.speed} Mbit/s, {l.duplex} duplex"
    impact: "{l.name} has reduced bandwidth"
    resolved: "{l.name} is running at full speed"
    cause:
      - when: l.duplex == "half"
        text: The link is at half duplex, which usually means a duplex mismatch.
      - text: The link negotiated a lower speed than the NIC supports.
    explanation:
      - when: l.duplex == "half"
        text: >-
          At half duplex, only one end can send at a time. Usually the other end is fixed at full duplex with
          autonegotiation disabled. This duplex mismatch causes collisions, and loss grows with the traffic.
      - text: >-
          The NIC supports a higher speed. A damaged wire pair, a worn connector, or a fixed speed at either end can
          force a lower speed.
    evidence:
      speed_mbit: {value: l.speed, label: Speed, unit: Mbit/s}
      duplex: {value: l.duplex, label: Duplex}
      card_can_mbit: {value: max_speed, label: NIC supports, unit: Mbit/s}
      other_end_can_mbit: {value: partner_speed, label: Link partner supports, unit: Mbit/s}
      driver: {value: l.driver, label: Driver}
    inspect:
      - run: "ethtool {l.name}"
    manual_steps:
      - text: Check the link modes and autonegotiation at both ends
        command: show nics interface={l.name}
        run: "ethtool {l.name}"
      - text: Replace the cable. If either end has a fixed speed, enable autonegotiation on both
        run: "ethtool -s {l.name} autoneg on"
    explains: [frames-damaged, retransmission-spike]
    notes:
      - >-
        Above 100 Mbit/s, a NIC is not reported if it is already running at the highest speed that the switch port
        advertises.
      - "Virtual NICs are not checked, because they do not report a meaningful speed."
    sources:
      - ethtool(8)

  - id: card-slower-than-peers
    title: Link speed is lower than on other hosts
    keywords: [link speed]
    each: links.links
    as: l
    across: [links]
    match: links.links.filter(l, l.physical).map(l, l.name + " " + l.driver)
    let:
      peers: >-
        others.filter(o, has(o.links) && o.links.links.exists(p, p.name == l.name && p.driver == l.driver
        && p.speed != null && p.carrier == true))
      faster: >-
        peers.filter(o, o.links.links.exists(p, p.name == l.name && p.driver == l.driver && p.speed != null
        && p.speed > l.speed))
    where: l.physical && l.admin_up
    when: >-
      l.carrier && (l.speed == null ? not_applicable(l.name + " reports no speed")
      : faster.size() >= 3 && faster.size() * 4 >= peers.size() * 3)
    whole: false
    severity: warning
    scope:
      interface: l.name
    summary: >-
      {l.name} is running at {l.speed} Mbit/s; {faster.size()} of {peers.size()} hosts with the same NIC are faster
    impact: "{l.name} is slower than on the other hosts"
    resolved: "{l.name} is as fast as on the other hosts"
    cause: The equivalent NIC on other hosts has a higher link speed.
    explanation: >-
      On this host, the NIC is connected to a slower switch port, or a faulty cable or transceiver has forced a lower
      speed.
    evidence:
      speed_mbit: {value: l.speed, label: Speed, unit: Mbit/s}
      faster_hosts: {value: "faster.map(o, o.host).take(10)", label: Faster on}
      hosts_compared: {value: peers.size(), label: Hosts with this NIC}
      driver: {value: l.driver, label: Driver}
    inspect:
      - run: "ethtool {l.name}"
    manual_steps:
      - text: Check the link modes at both ends, and compare the switch port's settings with another host's
        command: show nics interface={l.name}
        run: "ethtool {l.name}"
    notes:
      - >-
        Speed differences between hosts with different hardware are usually not reported. netdiag compares NICs that
        have the same name and driver, and reports one only if at least three quarters of them are faster.
    sources:
      - ethtool(8)

  - id: cloud-limit-reached
    title: Cloud network limit is exceeded
    keywords: [ENA, AWS, allowance exceeded]
    each: links.links
    as: l
    let:
      exceeded: >-
        l.delta.filter(k, l.delta[k] > 0
        && (k.endsWith("_allowance_exceeded") || k in ["tx_no_space", "tx_busy", "vf_tx_dropped"]))
      throttled: int(exceeded.map(k, l.delta[k]).sum())
      rate: double(throttled) / links.seconds
      packets: l.delta["rx_packets"] + l.delta["tx_packets"]
      conntrack_limit: '"conntrack_allowance_exceeded" in exceeded'
      link_local_limit: '"linklocal_allowance_exceeded" in exceeded'
      ena_counters: >-
        ["bw_in_allowance_exceeded", "bw_out_allowance_exceeded", "pps_allowance_exceeded",
        "conntrack_allowance_exceeded", "linklocal_allowance_exceeded"]
      expected: 'l.driver == "ena" ? ena_counters : ["tx_no_space", "tx_busy", "vf_tx_dropped"]'
    where: l.driver in ["ena", "hv_netvsc"]
    # Short bursts above the bandwidth limit are normal. Dropped connections and DNS queries are not.
    when: >-
      conntrack_limit || link_local_limit || (throttled >= 10 && throttled * 1000 >= packets)
      || (!expected.all(k, k in l.delta)
      && not_applicable("the driver of " + l.name + " does not report all limits, or ethtool is missing"))
    whole: false
    severity:
      critical: conntrack_limit
      else: warning
    scope:
      interface: l.name
    summary: >-
      {l.name}: the cloud provider delayed or dropped {throttled} packets in {links.seconds} s ({listing(exceeded, 4)})
    impact: the cloud is throttling {about(rate)} packets/s on {l.name}
    resolved: "{l.name} is within the instance's network limits"
    cause:
      - when: conntrack_limit
        text: The instance has reached its connection tracking allowance.
      - when: link_local_limit
        text: The host is exceeding the rate limit for the provider's DNS, time and metadata services.
      - text: The instance is exceeding its bandwidth or packet rate limit.
    explanation:
      - when: conntrack_limit
        text: >-
          The instance has reached the connection tracking allowance for its type. Packets for new connections are
          dropped outside the host, so no kernel counter shows them.
      - when: link_local_limit
        text: >-
          The host is exceeding the limit of 1,024 packets/s per interface to the provider's DNS, time and metadata
          services. DNS lookups can be slow or fail.
      - text: >-
          The instance is exceeding the bandwidth or packet rate for its type. Excess packets are queued or dropped
          outside the host.
    past:
      count: throttled
      of: "conntrack_limit || link_local_limit ? 0 : packets"
      summary: the cloud provider delayed or dropped {count} packets on {l.name} ({listing(exceeded, 4)})
      impact: the cloud throttled {l.name}
    evidence:
      held_per_second: {value: rate, label: Delayed or dropped, unit: packets/s, proves: true}
      limits: {value: exceeded.take(8), label: Limits exceeded}
      connections_left:
        value: >-
          "conntrack_allowance_available" in l.value ? string(l.value["conntrack_allowance_available"]) : "not reported"
        label: Remaining connection allowance
      driver: {value: l.driver, label: Driver}
    inspect:
      - run: "ethtool -S {l.name} | grep allowance"
    manual_steps:
      - text: Check which limit is being exceeded
        command: show nics interface={l.name}
        run: "ethtool -S {l.name}"
      - text:
          - when: conntrack_limit
            text: >-
              Use a larger instance type, or allow this traffic from and to any address in the security group, so that
              it is not tracked
          - when: link_local_limit
            text: Run a DNS cache on the host
          - text: Use a larger instance type, or spread the traffic across several instances
    explains: [retransmission-spike, syn-retransmits, dns-server-silent, connections-failing]
    notes:
      - "Short bursts above the bandwidth limit are not reported if they affect fewer than 1 in 1,000 packets."
      - A full conntrack table on the host itself is reported as `conntrack-full`.
    sources:
      - "https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/monitoring-network-performance-ena.html"

  - id: checksums-wrong
    title: Packets have bad checksums
    keywords: [checksum, InCsumErrors, offload]
    each: tcp_ext.namespaces
    as: [id, counters]
    let:
      label: netns_label(id)
      datagrams: >-
        delta(id, "UdpInCsumErrors") + ("Udp6InCsumErrors" in counters.value ? delta(id, "Udp6InCsumErrors") : 0)
      wrong: datagrams + delta(id, "InCsumErrors")
      received: >-
        delta(id, "UdpInDatagrams") + delta(id, "InSegs")
        + ("Udp6InDatagrams" in counters.value ? delta(id, "Udp6InDatagrams") : 0)
      rate: double(wrong) / tcp_ext.seconds
      tunnels: 'links.links.filter(l, l.kind in ["vxlan", "geneve"]).map(l, l.name)'
    when: wrong >= 5
    severity:
      # Internet-facing hosts always receive a few.
      warning: wrong * 1000 >= received
      else: info
    scope:
      netns: id
    summary: "{label}: {wrong} packets dropped for bad checksums in {tcp_ext.seconds} s, against {received} received"
    impact:
      - when: label == "host"
        text: this host is dropping {about(rate)} packets/s
      - text: "{label} is dropping {about(rate)} packets/s"
    resolved: packets are no longer arriving with bad checksums
    cause:
      - when: size(tunnels) > 0
        text: Packets are arriving with bad checksums, probably because of checksum offload on the sender.
      - text: Packets are arriving with bad checksums.
    explanation: >-
      The usual cause is broken checksum offload on the sender. Its kernel leaves the checksum to the NIC, but the NIC
      or driver does not fill it in for tunnelled or NATed packets. Hosts can then reach each other, while pods or
      Services behind a VXLAN cannot.
    past:
      count: wrong
      of: received
      least: 50
      share: 0.005
      summary: '{count} packets were dropped for bad checksums{in_netns(label)}'
      impact: packets with bad checksums were dropped
    evidence:
      wrong_per_second: {value: rate, label: Packet drops, unit: packets/s, proves: true}
      wrong_datagrams: {value: datagrams, label: Bad UDP datagrams}
      received: {value: received, label: Received, unit: packets}
      tunnels: {value: tunnels.take(5), label: Tunnels on this host}
      namespace: {value: label, label: Network namespace}
    inspect:
      - {run: "nstat -asz '*InCsumErrors'", netns: id}
    manual_steps:
      - text: On the sending hosts, disable checksum offload on the tunnel
        run: "ethtool -K {tunnels[0]} tx-checksum-ip-generic off"
      - text: If there is no tunnel, disable checksum offload on the sender's NIC
    explains: [retransmission-spike]
    notes:
      - Bad checksums in a capture on the sending host are normal, because the NIC fills them in later.
      - >-
        A few bad packets from the internet are normal, so the severity is info if fewer than 1 in 1,000 packets are
        affected.
    sources:
      - "InCsumErrors in https://docs.kernel.org/networking/snmp_counter.html"
      - "https://docs.kernel.org/networking/checksum-offloads.html"

  - id: link-saturated
    title: Link is saturated
    keywords: [bandwidth, saturation, utilization]
    each: links.links
    as: l
    let:
      rx_mbit: 8.0 * l.rate["rx_bytes"] / 1000000.0
      tx_mbit: 8.0 * l.rate["tx_bytes"] / 1000000.0
      peak_mbit: max(rx_mbit, tx_mbit)
    # Many virtual NICs report no speed, or a meaningless one.
    where: l.physical && !(l.driver in ["virtio_net", "vmxnet3", "hv_netvsc", "xen_netfront", "ena", "gve"])
    # Framing overhead uses a few percent of the link.
    when: 'l.speed == null ? not_applicable(l.name + " reports no speed") : peak_mbit >= 0.93 * double(l.speed)'
    severity: warning
    scope:
      interface: l.name
    summary:
      - when: tx_mbit >= rx_mbit
        text: "{l.name} is sending {peak_mbit} Mbit/s on a {l.speed} Mbit/s link"
      - text: "{l.name} is receiving {peak_mbit} Mbit/s on a {l.speed} Mbit/s link"
    impact: traffic through {l.name} may be delayed or dropped
    resolved: "{l.name} has spare capacity again"
    cause: The link is saturated.
    explanation: >-
      The link is at capacity, so additional traffic is queued or dropped. A backup, a file copy or one busy client can
      saturate it for hours.
    present_only: An average over minutes hides saturation. Its drops are reported as `qdisc-drops` or `card-ring-full`.
    evidence:
      sent_mbit: {value: tx_mbit, label: Sent, unit: Mbit/s, over: sample_seconds}
      received_mbit: {value: rx_mbit, label: Received, unit: Mbit/s, over: sample_seconds}
      sample_seconds: {value: links.seconds, label: Measured over, unit: seconds}
      speed_mbit: {value: l.speed, label: Link speed, unit: Mbit/s}
    inspect:
      - run: "ip -s link show dev {l.name}"
      - run: "ethtool {l.name}"
    manual_steps:
      - text: Find the connections with the highest delivery_rate
        run: ss -tinHO state established
      - text: Throttle or reschedule bulk transfers, or upgrade the link
    explains: [qdisc-drops, retransmission-spike, card-ring-full]
    notes:
      - >-
        A full queue on a link with spare capacity points to a shaper or a stuck driver. See `qdisc-drops` and
        `tx-queue-stuck`.
    sources:
      - rx_bytes and tx_bytes in linux include/uapi/linux/if_link.h

  - id: sent-packets-dropped
    title: Interface is dropping outgoing packets
    keywords: [tx_dropped, TX drops]
    each: links.links
    as: l
    let:
      dropped: max(l.delta["tx_dropped"], l.delta["tx_fifo_errors"])
      sent: l.delta["tx_packets"]
      rate: double(dropped) / links.seconds
    where: l.admin_up
    when: rate >= 10.0 && dropped * 100 >= sent
    severity:
      # If nothing is sent at all, the receiver may be a paused VM or a program that has exited.
      warning: sent > 0
      else: info
    scope:
      interface: l.name
    summary: "{l.name} dropped {dropped} outgoing packets and sent {sent} in {links.seconds} s"
    impact: "{l.name} is dropping {about(rate)} packets/s"
    resolved: "{l.name} is no longer dropping outgoing packets"
    cause:
      - when: l.physical
        text: The NIC or its driver is discarding outgoing packets.
      - when: sent == 0
        text: The other end of the interface is not taking any packets.
      - text: The other end of the interface is taking only some of the packets.
    explanation:
      - when: l.physical
        text: >-
          The counter does not show why. Possible causes are a full transmit ring, a driver without memory, and flow
          control (pause frames).
      - text: >-
          The virtual machine or program behind this interface is stopped or too slow, or the packets exceed its MTU.
    past:
      count: dropped
      of: sent
      least: 100
      share: 0.01
      warning: sent > 0
      summary: "{l.name} dropped {count} outgoing packets and sent {sent}"
      impact: "{l.name} dropped outgoing packets"
    evidence:
      dropped_per_second: {value: rate, label: Packet drops, unit: packets/s, proves: true}
      sent_per_second: {value: double(sent) / links.seconds, label: Sent, unit: packets/s}
      driver: {value: l.driver, label: Driver}
      kind: {value: l.kind, label: Type}
    inspect:
      - run: "ip -s -s link show dev {l.name}"
    manual_steps:
      - text: Check the interface's type and counters
        command: show interfaces interface={l.name}
        run: "ip -s -d link show {l.name}"
      - text: Check the load of the virtual machine or program behind it. For a NIC, check for pause frames (ethtool -S)
    explains: [retransmission-spike]
    notes:
      - If no packets get through at all, as with a paused virtual machine, the severity is info.
      - Drops in a queueing discipline are counted separately. See `qdisc-drops`.
    sources:
      - tx_dropped in linux include/uapi/linux/if_link.h

  - id: card-takes-everything
    title: NIC is in promiscuous mode
    keywords: [promiscuous, promisc, promiscuous mode, sniffer]
    each: links.links
    as: l
    let:
      events: kernel_log.events.filter(e, e.kind == "promiscuous" && e.device == l.name && e.last_seconds_ago != null)
    # Bridges and bonds enable it on their ports.
    when: l.physical && l.promiscuous && l.master == ""
    severity: info
    scope:
      interface: l.name
    summary: "{l.name} is in promiscuous mode, so it also accepts packets for other hosts"
    impact: no known impact; the NIC is in promiscuous mode
    resolved: "{l.name} is no longer in promiscuous mode"
    cause: A packet capture, a virtual interface or an administrator enabled promiscuous mode.
    explanation: >-
      A packet capture is running, a virtual interface with its own MAC address uses the NIC, or the mode was enabled
      manually. In this mode, the NIC also receives packets addressed to other hosts, which costs some CPU time. If a
      fault disappeared when a capture started, it may return when the capture stops.
    evidence:
      since_seconds: {value: "events.map(e, e.last_seconds_ago).take(1)", label: Enabled, unit: seconds ago}
      driver: {value: l.driver, label: Driver}
    inspect:
      - run: "ip -d link show dev {l.name}"
    manual_steps:
      - text: List the processes that are capturing packets
        run: ss -0p
    notes:
      - Bridge ports must be promiscuous and are not reported.
    sources:
      - ip-link(8), promisc
