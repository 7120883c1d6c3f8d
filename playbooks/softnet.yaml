name: softnet
title: Per-CPU receive queues (softnet)
about: Is a CPU dropping packets because it cannot keep up with incoming traffic?
params:
  squeezed:
    type: number
    about: how many time squeezes per 1,000 packets count as too many
    default: 1
    min: 0
probes: [kernel_tables, sysctl_net, netns]

findings:
  - id: softnet-drops
    title: Softnet backlog drops
    keywords: [netdev_max_backlog, softnet_stat, softirq]
    let:
      host: netns.namespaces.filter(k, netns.namespaces[k].host)[0]
      backlog: int(sysctl(host, "net.core.netdev_max_backlog"))
      dropped: kernel_tables.cpus.map(c, c.dropped).sum()
      processed: kernel_tables.cpus.map(c, c.processed).sum()
      droppers: kernel_tables.cpus.filter(c, c.dropped > 0).map(c, c.cpu)
    # A few drops are normal in a burst. Applications notice from about 1 in 10,000 packets.
    when: >-
      !kernel_tables.machine ? not_applicable("a container cannot read the machine's softnet statistics")
      : kernel_tables.cpus.size() == 0 ? unknown("no CPU was online for the whole check")
      : dropped >= 10 && dropped * 10000 >= processed
    whole: false
    severity:
      critical: dropped * 100 >= processed
      else: warning
    past:
      count: dropped
      of: processed
      least: 100
      share: 0.0001
      say: "{count} received packets were dropped in the CPUs' backlog queues (netdev_max_backlog)"
      harm: incoming packets were dropped
    evidence:
      dropped: dropped
      processed: processed
      seconds: kernel_tables.seconds
      cpus_that_drop: droppers.take(16)
      cpus: kernel_tables.cpus.size()
      netdev_max_backlog: backlog
    inspect:
      - run: "cat /proc/net/softnet_stat"
      - run: "sysctl net.core.netdev_max_backlog"
    say: >-
      {dropped} of {dropped + processed} received packets were dropped in the backlog queues of {droppers.size()} of
      {kernel_tables.cpus.size()} CPUs
    because: >-
      Packets from veth pairs, loopback, RPS and drivers without NAPI wait in a per-CPU queue that holds {backlog}
      packets (netdev_max_backlog). {droppers.size() == 1 && kernel_tables.cpus.size() > 1 ? "Only one CPU is dropping,
      so spreading the receive work (RSS, RPS, IRQ affinity) will help more than a longer queue." : "The affected CPUs
      could not drain their queues fast enough during a burst."} Applications see packet loss and TCP retransmissions.
    harm: "{about(100.0 * double(dropped) / double(dropped + processed))}% of incoming packets are being dropped"
    relief: incoming packets are no longer being dropped
    short: >-
      {droppers.size() == 1 ? "One CPU is" : string(droppers.size()) + " CPUs are"} not keeping up with incoming
      packets, so the backlog queue (netdev_max_backlog) is overflowing.
    units:
      dropped: {label: Dropped, unit: packets, proves: true}
      processed: {label: Processed, unit: packets}
      seconds: {label: Sampling window, unit: seconds}
      cpus_that_drop: {label: CPUs with drops}
      cpus: {label: Total CPUs}
      netdev_max_backlog: {label: net.core.netdev_max_backlog}
    by_hand:
      - say: >-
          Check which CPUs are handling the packets. If a few handle most of them, spread the load (RSS, RPS, IRQ
          affinity)
        run: grep -E 'CPU|NET_RX' /proc/softirqs
    explains: [softnet-squeezed, retransmission-spike]
    offer:
      - action: sysctl.set
        when: backlog < 16384
        with:
          netns: "{host}"
          key: net.core.netdev_max_backlog
          value: "{string(min(16384, 2 * backlog))}"
        say: >-
          A longer queue absorbs longer bursts at the cost of latency. It does not help if the CPU is always overloaded.
    looks_like:
      - "A few drops during a burst are ignored. netdiag reports this only if at least 10 packets, and at least 1 in 10,000, are dropped."
      - Packets that the NIC drops never reach this queue, and appear in the interface's counters instead.
    sources:
      - /proc/net/softnet_stat; linux net/core/dev.c
      - "netdev_max_backlog in https://docs.kernel.org/admin-guide/sysctl/net.html"

  - id: softnet-squeezed
    title: Receive budget exhausted (time_squeeze)
    keywords: [netdev_budget, time_squeeze, softnet_stat, softirq, NAPI]
    let:
      host: netns.namespaces.filter(k, netns.namespaces[k].host)[0]
      budget: int(sysctl(host, "net.core.netdev_budget"))
      squeezed: kernel_tables.cpus.map(c, c.squeezed).sum()
      processed: kernel_tables.cpus.map(c, c.processed).sum()
    when: >-
      !kernel_tables.machine ? not_applicable("a container cannot read the machine's softnet statistics")
      : kernel_tables.cpus.size() == 0 ? unknown("no CPU was online for the whole check")
      : squeezed >= 10 && double(squeezed) * 1000.0 > params.squeezed * double(processed)
    whole: false
    severity: warning
    past:
      count: squeezed
      least: 100
      when: double(count) * 1000.0 > params.squeezed * double(processed)
      warning: false
      say: CPUs ran out of receive budget {count} times while processing {processed} packets
      harm: incoming packets were delayed
    evidence:
      squeezed: squeezed
      processed: processed
      squeezed_per_thousand: double(squeezed) * 1000.0 / double(processed)
      cpus_squeezed: kernel_tables.cpus.filter(c, c.squeezed > 0).map(c, c.cpu).take(16)
      netdev_budget: budget
    inspect:
      - run: "cat /proc/net/softnet_stat"
      - run: "sysctl net.core.netdev_budget"
    say: CPUs ran out of receive budget {squeezed} times while processing {processed} packets
    because: >-
      In one polling cycle, a CPU processes at most {budget} packets (netdev_budget) and runs for at most
      netdev_budget_usecs. The remaining packets wait for the next cycle, which adds latency and can overflow the NIC's
      RX ring.
    harm: incoming packets are being delayed
    relief: incoming packets are no longer being delayed
    short: CPUs are running out of receive budget (netdev_budget) with packets still waiting.
    units:
      squeezed: {label: Budget exhausted, unit: times}
      squeezed_per_thousand: {label: "Per 1,000 packets", unit: times}
      processed: {label: Processed, unit: packets}
      cpus_squeezed: {label: CPUs}
      netdev_budget: {label: net.core.netdev_budget}
    by_hand:
      - say: >-
          Check which CPUs are handling the packets. If a few handle most of them, spread the load (RSS, RPS, IRQ
          affinity)
        run: grep -E 'CPU|NET_RX' /proc/softirqs
    offer:
      - action: sysctl.set
        when: budget < 2400
        with:
          netns: "{host}"
          key: net.core.netdev_budget
          value: "{string(min(2400, 2 * budget))}"
        say: Processes on the same CPU may have to wait slightly longer.
    looks_like:
      - "An occasional time squeeze is normal. netdiag reports this only if there are at least 10 squeezes during the check and, by default, more than one per 1,000 packets."
    sources:
      - /proc/net/softnet_stat
      - "netdev_budget in https://docs.kernel.org/admin-guide/sysctl/net.html"

measures:
  - id: softnet-drops
    title: Softnet backlog drops
    unit: 1/s
    where: kernel_tables.cpus.size() > 0 && kernel_tables.seconds > 0.0
    value: double(kernel_tables.cpus.map(c, c.dropped).sum()) / kernel_tables.seconds
    rate: true
    notable: 10
