name: tx-queue
title: Transmit queues
about: Is a transmit queue stuck, dropping packets, or keeping closed sockets alive?
params:
  many:
    type: integer
    about: how many sockets without an owner count as a problem
    default: 200
    min: 1
probes: [qdisc, links, sockstat, socket_fds, netns, identity, kernel_log, tcp_ext]

findings:
  - id: tx-queue-stuck
    title: Transmit queue is stuck
    keywords: [qdisc, tc]
    each: qdisc.queues
    as: q
    let:
      shaper: ([q.kind] + q.ancestors).exists(kind, kind in ["tbf", "htb", "hfsc", "cbq", "cake", "netem"])
      adrift: >-
        q.netns in sockstat.namespaces && sockstat.namespaces[q.netns].adrift != null ?
        sockstat.namespaces[q.netns].adrift : 0
      # Flushing the queue is not a fix if the driver has still stopped it.
      stopped: >-
        links.links.filter(l, q.host && l.name == q.device && l.driver == "hv_netvsc" && "stop_queue" in l.delta &&
        "wake_queue" in l.delta && l.delta["stop_queue"] + l.delta["wake_queue"] == 0)
        .map(l, l.value["stop_queue"] - l.value["wake_queue"]).sum()
      missed_wakeup: >-
        q.driver == "hv_netvsc" &&
        identity.kernel.matches("^(4\\.1[5-8]|4\\.19\\.([0-9]|[1-3][0-9]|4[0-6])|5\\.0\\.1?[0-9]|5\\.1\\.[0-5])([^0-9]|$)")
    when: q.qlen_before > 0 && q.qlen > 0 && q.packets == 0 && q.carrier != false
    severity:
      critical: q.drops > 0 || q.qlen >= 100 || (q.limit > 0 && 10 * q.qlen >= 9 * q.limit)
      else: warning
    present_only: It compares the queue length at two moments. Past drops are reported as `qdisc-drops`.
    scope:
      netns: q.netns
      device: q.device
      queue: q.parent
    evidence:
      packets_waiting: q.qlen
      packets_sent: q.packets
      packets_dropped: q.drops
      seconds_watched: qdisc.seconds
      discipline: 'q.kind + " " + q.handle + " " + q.spec'
      sockets_adrift: adrift
      driver: q.driver
      queues_stopped_by_driver: stopped
      kernel: identity.kernel
      kernel_known_to_miss_wakeups: missed_wakeup
      namespace: q.netns_label
    inspect:
      - {run: "tc -s qdisc show dev {q.device}", netns: q.netns}
    say: >-
      {q.device} in {q.netns_label}, queue {q.parent} ({q.kind}): {q.qlen} packets are queued, and none was sent in
      {qdisc.seconds} s
    because: >-
      {shaper ? "The traffic shaper is not releasing any packets: its rate is close to zero, or the class is starved." :
      "The driver stopped this queue and never woke it up. Some drivers have no TX watchdog, so the stall may not appear
      in the kernel log."} Flows that use this queue hang while others work. The
      queued packets keep closed sockets from being freed, and once the queue is full, senders can get "No buffer space
      available".
    harm: '{q.qlen == 1 ? "1 packet is" : about(q.qlen) + " packets are"} stuck on {q.device}'
    relief: "{q.device} is sending packets again"
    short: >-
      {shaper ? "The traffic shaper on " + q.device + " is not releasing any packets." : "The driver of " + q.device + "
      has stopped taking packets from one of its transmit queues."}
    units:
      packets_waiting: {label: Queued, unit: packets}
      packets_sent: {label: Sent during the check, unit: packets}
      packets_dropped: {label: Dropped, unit: packets}
      queues_stopped_by_driver: {label: Stopped by the driver, unit: queues, proves: true}
      seconds_watched: {label: Sampling window, unit: seconds}
      discipline: {label: Qdisc}
      sockets_adrift: {label: Sockets that cannot be freed}
      driver: {label: Driver}
      kernel: {label: Kernel}
      kernel_known_to_miss_wakeups: {label: Kernel has a known wakeup bug}
      namespace: {label: Network namespace}
    by_hand:
      - say: '{shaper ? "Find the qdisc or class whose rate is too low, and raise it with tc" : ""}'
        run: >-
          nsenter -t {netns.namespaces[q.netns].pid} -n tc -s qdisc show dev {q.device};
          nsenter -t {netns.namespaces[q.netns].pid} -n tc -s class show dev {q.device}
      - say: '{shaper ? "Alternatively, delete the shaper with all its classes and filters. Its queued packets are lost" : ""}'
        run: "nsenter -t {netns.namespaces[q.netns].pid} -n tc qdisc del dev {q.device} root"
      - say: '{!shaper && q.driver == "hv_netvsc" ? "Toggle promiscuous mode, which can wake up the hv_netvsc driver" : ""}'
        run: "ip link set {q.device} promisc on; ip link set {q.device} promisc off"
      - say: >-
          {shaper ? "" : "If the backlog returns, reset the interface from the console. This deletes its routes and IPv6
          addresses, so apply its network configuration again afterwards"}
        run: >-
          nsenter -t {netns.namespaces[q.netns].pid} -n ip link set {q.device} down;
          nsenter -t {netns.namespaces[q.netns].pid} -n ip link set {q.device} up
      - say: '{shaper ? "" : "If that does not help, install a newer kernel and reboot"}'
    explains: [sockets-held-by-kernel, qdisc-drops, tx-timeout, driver-queue-stopped, connections-failing]
    looks_like:
      - "A queue that is slow but still sending is not reported as stuck. See `traffic-shaped`."
      - "If connections hang but the queue has no backlog, the packets may be dropped after they leave the host, for example by a cloud firewall."
    sources:
      - https://git.kernel.org/linus/93aa4792c3908eac87ddd368ee0fe0564148232b
    offer:
      - action: qdisc.reset
        when: q.kind == "tbf" && q.parent == "root"  # a rollback cannot restore any other shaper
        with:
          netns: "{q.netns}"
          device: "{q.device}"
          how: default
        say: "{q.device} can then send again, and its link stays up."
      - action: qdisc.reset
        when: "!shaper && q.host"
        with:
          netns: "{q.netns}"
          device: "{q.device}"
          how: flush
        say: If the backlog returns, follow the manual steps.

  - id: sockets-held-by-kernel
    title: Closed sockets that the kernel cannot free
    keywords: [socket leak, sockstat]
    each: sockstat.namespaces
    as: [id, s]
    let:
      label: 'id in netns.namespaces ? netns.namespaces[id].label : "net:[" + id + "]"'
      detached: >-
        socket_fds.processes.filter(p, p.netns == id)
        .map(p, p.detached + ("other" in p.by_state ? p.by_state["other"] : 0)).sum()
      # Each process that was not scanned may hold up to 100 of these sockets. The tap queues of virtual machines are
      # held through device file descriptors.
      held: min(s.adrift, s.adrift_before) - int(detached) - socket_fds.tuns - 100 * socket_fds.unwalked
      waiting: qdisc.queues.filter(q, q.netns == id).map(q, q.qlen).sum()
    when: >-
      !s.counted ? not_applicable("kernels before 4.16 do not count sockets per namespace")
      : s.adrift > params.many && s.adrift_before > params.many && held > params.many
      && double(held) > 0.3 * double(s.used)
    whole: true
    severity:
      critical: s.used_grown > 0 && int(waiting) > 0
      else: warning
    scope:
      netns: id
    evidence:
      used: s.used
      used_grown: s.used_grown
      in_tables: s.listed
      sockets_held: held
      detached_with_a_descriptor: detached
      packets_waiting: waiting
      namespace: label
    inspect:
      - {run: "cat /proc/net/sockstat", netns: id}
      - {run: "tc -s qdisc show", netns: id}
    say: >-
      {label}: {held} of {s.used} sockets belong to no process and no protocol table; {waiting} packets are in transmit
      queues
    because: >-
      These sockets were closed, but the kernel cannot free a socket while one of its packets is still queued, usually
      in a stuck transmit queue. No process owns them, so killing processes does not help.
    harm: >-
      {int(waiting) > 0 ? about(int(waiting)) + " packets are stuck in transmit queues" : "no impact yet; " +
      about(held) + " dead sockets are using memory"}
    relief: the kernel is freeing closed sockets again
    short: The kernel cannot free {held} closed sockets, because their packets are still queued.
    units:
      sockets_held: {label: Not freed, unit: sockets}
      packets_waiting: {label: Queued, unit: packets}
      used: {label: Total, unit: sockets}
      used_grown: {label: Growth during the check, unit: sockets}
      in_tables: {label: In use, unit: sockets}
      detached_with_a_descriptor: {label: Held by processes, unit: sockets}
      namespace: {label: Network namespace}
    by_hand:
      - say: Find the qdisc that has a backlog
        run: "nsenter -t {netns.namespaces[id].pid} -n tc -s qdisc | grep -B 2 'backlog [1-9]'"
      - say: >-
          Remove its shaper or reset its interface, as `tx-queue-stuck` describes. Killing processes does not help
      - say: If no queue has a backlog, the driver or NIC is holding the packets. Reset the interface, or reboot
    looks_like:
      - "Sockets that a process still holds open are excluded from this finding. See `tcp-socket-leak`."
      - "Connections in an accept queue have no owner either, but they appear in the TCP tables and are not reported."
      - "The kernel counts virtual machines' tap queues as sockets. netdiag excludes them from this finding."
    sources:
      - linux commit 648845ab7e20 (counts sockets by namespace since 4.16); /proc/PID/net/sockstat

  - id: qdisc-drops
    title: Transmit queue is dropping packets
    keywords: [qdisc, tc, txqueuelen, TX drops]
    each: qdisc.queues
    as: q
    let:
      share: double(q.drops) / double(max(1, q.drops + q.packets))
      full: q.limit > 0 && 10 * q.qlen > 8 * q.limit && 10 * q.qlen_before > 8 * q.limit
      shaper: ([q.kind] + q.ancestors).exists(kind, kind in ["tbf", "htb", "hfsc", "cbq", "cake", "fq_codel"])
      # A shaper drops packets on purpose, to slow senders down. That is harmless while they are TCP and do not stall.
      harmless: >-
        shaper && q.packets > 0 && 2.0 * rate(q.netns, "OutSegs") * qdisc.seconds >= double(q.packets)
        && 100 * delta(q.netns, "TCPTimeouts") <= q.drops
    # A queue that holds packets and sends none is reported as `tx-queue-stuck`.
    where: q.packets > 0 || q.qlen == 0
    when: (q.drops >= 10 && share > 0.01) || (q.drops >= 3 && q.packets == 0) || full
    severity: {warning: "!harmless", else: info}
    past:
      count: q.drops
      of: q.packets
      least: 50
      share: 0.005
      warning: "!shaper"
      say: >-
        the {q.kind} qdisc of {q.device} dropped {count} packets and sent {q.packets}{q.host ? "" : " in " +
        q.netns_label}
      harm: "{q.device} dropped outgoing packets"
    scope:
      netns: q.netns
      device: q.device
      queue: q.parent
    evidence:
      drops_per_second: double(q.drops) / qdisc.seconds
      packets_per_second: double(q.packets) / qdisc.seconds
      dropped_share: share
      packets_waiting: q.qlen
      limit: q.limit
      discipline: 'q.kind + " " + q.handle + " " + q.spec'
      namespace: q.netns_label
    inspect:
      - {run: "tc -s qdisc show dev {q.device}", netns: q.netns}
    say: >-
      {q.device} in {q.netns_label}, queue {q.parent} ({q.kind}): {q.drops} packets dropped and {q.packets} sent in
      {qdisc.seconds} s, with {q.qlen} queued
    because: >-
      Packets are being queued faster than the qdisc can send them. Either a shaper's rate is too low, or the link is
      saturated.
    harm: >-
      {q.drops > 0 ? q.device + " is dropping " + about(double(q.drops) / qdisc.seconds) + " outgoing packets/s" :
      q.device + " is delaying outgoing packets"}
    relief: "{q.device} is keeping up with outgoing traffic"
    short: Outgoing traffic exceeds what the transmit queue of {q.device} can send.
    units:
      drops_per_second: {label: Packet drops, unit: packets/s, proves: true}
      dropped_share: {label: Drop rate, unit: share}
      packets_per_second: {label: Sent, unit: packets/s}
      packets_waiting: {label: Queued, unit: packets}
      limit: {label: Limit, unit: packets}
      discipline: {label: Qdisc}
      namespace: {label: Network namespace}
    by_hand:
      - say: Check whether a shaper (tbf, htb, hfsc, cake) is limiting the rate, and raise the rate if it is too low
        run: >-
          nsenter -t {netns.namespaces[q.netns].pid} -n tc -s qdisc show dev {q.device};
          nsenter -t {netns.namespaces[q.netns].pid} -n tc class show dev {q.device}
      - say: If there is no shaper, the link is saturated. List the sockets with the most unsent data (Send-Q, column 4)
        run: "nsenter -t {netns.namespaces[q.netns].pid} -n ss -Htuanp exclude listening | sort -nk 4 | tail"
    looks_like:
      - >-
        fq_codel and similar qdiscs drop an occasional packet on purpose to slow senders down. Drop rates up to 1% are
        ignored.
      - If a shaper is mostly slowing down this host's own TCP transfers, and they hardly ever time out, the severity is info.
    sources:
      - tc(8); linux net/sched

  - id: tx-timeout
    title: Transmit timeout
    keywords: [NETDEV WATCHDOG, TX hang]
    each: links.links
    as: l
    let:
      said: >-
        kernel_log.events.filter(e, e.kind in ["tx-timeout", "tx-hang"] && e.device == l.name &&
        e.last_seconds_ago < max(600.0, host.log_seconds))
    where: l.physical
    when: l.tx_timeouts_new > 0 || size(said) > 0
    age: 'l.tx_timeouts_new > 0 ? null : said[0].last_seconds_ago'
    severity:
      critical: l.tx_timeouts_new > 0
      else: warning
    past:
      count: l.tx_timeouts_new
      least: 1
      say: 'the TX watchdog found a stuck transmit queue on {l.name} {count == 1 ? "once" : string(count) + " times"}'
      harm: connections through {l.name} stalled
    scope:
      device: l.name
    evidence:
      timeouts_in_window: l.tx_timeouts_new
      timeouts_since_load: l.tx_timeouts
      driver: l.driver
      said: 'said.take(3).map(e, e.text).join("; ")'
    inspect:
      - run: "dmesg -T | grep 'NETDEV WATCHDOG' | tail"
    say: "{l.name} ({l.driver}): the TX watchdog found a stuck transmit queue ({l.tx_timeouts} timeouts so far)"
    because: >-
      The NIC did not complete a transmission within the watchdog timeout, so the driver reset it. Likely causes are a
      firmware or driver bug, a faulty cable or slot, or a stalled hypervisor.
    harm: connections through {l.name} keep stalling
    relief: connections through {l.name} are no longer stalling
    short: Transmissions on {l.name} are timing out, and the TX watchdog is resetting the NIC.
    units:
      timeouts_in_window: {label: Timeouts during the check, proves: true}
      timeouts_since_load: {label: Total timeouts}
      driver: {label: Driver}
      said: {label: Kernel log}
    by_hand:
      - say: Read the driver's messages
        run: "dmesg -T | grep -w {l.name} | tail"
      - say: Check the driver and firmware versions, and update them
        run: "ethtool -i {l.name}"
      - say: If the timeouts continue, replace the cable or NIC, or try another PCIe slot. On a VM, check the hypervisor's load
    looks_like:
      - "Timeouts older than ten minutes are ignored."
    sources:
      - dev_watchdog() in linux net/sched/sch_generic.c; /sys/class/net/*/queues/tx-*/tx_timeout

  - id: driver-queue-stopped
    title: Driver stopped a transmit queue
    keywords: [BQL, TX hang]
    each: links.links
    as: l
    let:
      told: '"stop_queue" in l.value && "wake_queue" in l.value'
      stopped: 'told ? l.value["stop_queue"] - l.value["wake_queue"] : 0'
      moving: >-
        ("stop_queue" in l.delta ? l.delta["stop_queue"] : 0) + ("wake_queue" in l.delta ? l.delta["wake_queue"] : 0)
    where: l.driver == "hv_netvsc"
    when: >-
      told ? stopped >= 1 && moving == 0 : unknown("ethtool does not report stop_queue and wake_queue for " + l.name)
    severity: warning
    present_only: It compares two totals, which stay apart for as long as the queue is stopped.
    scope:
      device: l.name
    evidence:
      stopped_not_woken: stopped
      idle_queues: l.delta.filter(k, k.startsWith("tx_queue_") && l.delta[k] == 0).take(8)
      kernel: identity.kernel
    inspect:
      - run: "grep . /sys/class/net/{l.name}/queues/tx-*/byte_queue_limits/inflight"
      - run: "tc -s qdisc show dev {l.name}"
    say: >-
      {l.name} (hv_netvsc): {stopped == 1 ? "1 transmit queue was" : string(stopped) + " transmit queues were"} stopped
      and never woken up
    because: >-
      This driver bug was fixed in Linux 4.19.47, 5.0.20 and 5.1.6. Flows that hash to this
      queue hang until the interface is reconfigured. The driver has no TX watchdog, so nothing is logged.
    harm: some connections through {l.name} are hanging
    relief: "{l.name} is sending on all queues again"
    short: The driver failed to wake a transmit queue (fixed in Linux 4.19.47, 5.0.20 and 5.1.6).
    units:
      stopped_not_woken: {label: Stopped, unit: queues, proves: true}
      idle_queues: {label: Idle queues}
      kernel: {label: Kernel}
    by_hand:
      - say: Toggle promiscuous mode to wake up the driver
        run: "ip link set {l.name} promisc on; ip link set {l.name} promisc off"
      - say: Install a fixed kernel and reboot, or the problem will recur
    looks_like:
      - "A busy queue is not reported, because the driver stops and wakes it many times per second. On a stuck queue, the stop and wake counters do not change."
    sources:
      - https://git.kernel.org/linus/93aa4792c3908eac87ddd368ee0fe0564148232b

  - id: traffic-shaped
    title: Traffic shaper is delaying packets
    keywords: [qdisc, tc, HTB, TBF, shaping, rate limit]
    each: qdisc.queues
    as: q
    let:
      rate: double(q.overlimits) / qdisc.seconds
    # fq and fq_codel are not shapers: they only pace flows as applications request.
    where: q.kind in ["tbf", "htb", "hfsc", "cbq", "cake", "netem", "police"]
    when: q.packets > 0 && q.overlimits >= 10 && q.overlimits * 10 >= q.packets
    severity: info
    present_only: A shaper delays packets on purpose. Past drops are reported as `qdisc-drops`.
    scope:
      netns: q.netns
      device: q.device
      queue: q.parent
    evidence:
      held_back_per_second: rate
      packets_per_second: double(q.packets) / qdisc.seconds
      waiting: q.backlog
      dropped_so_far: q.drops_ever
      returned_by_the_driver: q.requeues
      discipline: 'q.kind + " " + q.handle + " " + q.spec'
      namespace: q.netns_label
    inspect:
      - {run: "tc -s qdisc show dev {q.device}", netns: q.netns}
    say: "{q.device} in {q.netns_label}: the shaper ({q.kind} {q.spec}) is delaying packets {rate} times per second"
    because: >-
      A rate limit is configured on {q.device}, and outgoing traffic currently exceeds it. Applications see a slow
      network even if the link has spare capacity.
    harm: "{q.device} is throttled by a traffic shaper"
    relief: "{q.device} is no longer throttled"
    short: Outgoing traffic exceeds the shaper's rate limit.
    units:
      held_back_per_second: {label: Delayed, unit: packets/s}
      packets_per_second: {label: Sent, unit: packets/s}
      waiting: {label: Queued}
      dropped_so_far: {label: Dropped in total, unit: packets}
      returned_by_the_driver: {label: Requeued by the driver, unit: packets}
      discipline: {label: Shaper}
      namespace: {label: Network namespace}
    by_hand:
      - say: Show the rate limit. Before you change the limit, find out why it was set
        run: >-
          nsenter -t {netns.namespaces[q.netns].pid} -n tc -s -d qdisc show dev {q.device};
          nsenter -t {netns.namespaces[q.netns].pid} -n tc class show dev {q.device}
    looks_like:
      - A shaper whose limit is not reached sends every packet immediately, and is not reported.
      - A shaper that is dropping packets or is stuck is reported as `qdisc-drops` or `tx-queue-stuck`.
    sources:
      - "tc(8); overlimits in linux net/sched"
