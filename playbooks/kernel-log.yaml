name: kernel-log
title: Kernel log
about: Has the kernel recently logged problems that the counters no longer show?
params:
  recent:
    type: duration
    about: how far back the log is searched if the previous visit is more recent, or there is none
    default: 10m
probes: [kernel_log, clock, kernel_tables]

findings:
  - id: table-was-full
    title: Kernel table was full
    keywords: [table full, dmesg]
    each: 'kernel_tables.machine ? kernel_log.events : not_applicable("a container has no kernel log of its own")'
    as: e
    let:
      table: >-
        e.kind == "conntrack-full" ? "the conntrack table" : e.kind == "neighbour-overflow" ? "the neighbor table" :
        e.kind == "tw-overflow" ? "the TIME_WAIT table" : "the route cache"
    where: e.kind in ["conntrack-full", "neighbour-overflow", "tw-overflow", "route-cache-full"]
    when: e.last_seconds_ago < max(double(params.recent), host.log_seconds)
    age: e.last_seconds_ago
    severity:
      # Skipping TIME_WAIT rarely causes problems.
      warning: e.kind != "tw-overflow"
      else: info
    scope:
      table: 'e.table == "" ? e.kind : e.table'
    evidence:
      last_seconds_ago: e.last_seconds_ago
      lines: e.count
      log_reaches_back: kernel_log.covers_seconds
      line: e.text
    inspect:
      - run: "dmesg -T | grep -iE 'table (full|overflow)|route cache' | tail"
    say: '{table} was full {e.last_seconds_ago} s ago ({e.count} kernel log {e.count == 1 ? "message" : "messages"})'
    because: >-
      {e.kind == "tw-overflow" ? "Above net.ipv4.tcp_max_tw_buckets, closed connections skip TIME_WAIT." : "While the
      table is full, packets that need a new entry are dropped."} The kernel rate-limits these messages, so there may
      have been many more events. The table can fill up again, even if it has room now.
    harm: >-
      {e.kind == "conntrack-full" ? "new connections were dropped" : e.kind == "neighbour-overflow" ? "packets to some
      neighbors were dropped" : e.kind == "tw-overflow" ? "no known impact; connections skipped TIME_WAIT" : "some IPv6
      destinations were unreachable"}
    relief: "{table} is no longer overflowing"
    short: The kernel logged that {table} overflowed.
    units:
      last_seconds_ago: {label: Last seen, unit: seconds ago}
      lines: {label: Log messages}
      log_reaches_back: {label: Log covers, unit: seconds}
      line: {label: Latest message}
    by_hand:
      - say: Check when and how often the table was full
        run: 'journalctl -k --since -1d | grep -iE "table (full|overflow)|route cache"'
      - say: Compare the table's size with its limit
        run: sysctl -a -r 'nf_conntrack_(count|max)$|default.gc_thresh3|max_tw_buckets|ipv6.route.max_size'
    looks_like:
      - A table that is full right now is reported, with a fix, as `conntrack-full` or `neighbour-table-overflow`.
      - "Overflows are ignored if they are older than both the previous visit and, by default, 10 minutes."
    sources:
      - "\"table full, dropping packet\" in linux net/netfilter/nf_conntrack_core.c"
      - "\"neighbor table overflow\" in linux net/core/neighbour.c"

  - id: listener-was-flooded
    title: SYN queue was full
    keywords: [SYN flood, dmesg]
    each: 'kernel_tables.machine ? kernel_log.events : not_applicable("a container has no kernel log of its own")'
    as: e
    where: e.kind == "syn-flood"
    when: e.last_seconds_ago < max(3600.0, host.log_seconds)
    age: e.last_seconds_ago
    severity: info
    scope:
      port: e.port
    evidence:
      last_seconds_ago: e.last_seconds_ago
      answer: e.subject
      line: e.text
    inspect:
      - run: "dmesg -T | grep 'SYN flooding' | tail"
    say: >-
      the SYN queue on {e.port.contains(":") ? "" : "port "}{e.port} overflowed {e.last_seconds_ago} s ago, for the
      first time since the listener started
    because: >-
      More handshakes were pending than the backlog allows. This is either a SYN flood or a burst of real clients. The
      kernel logs it only once per listener, so it may have happened again since.
    harm: 'the SYN queue on {e.port.contains(":") ? "" : "port "}{e.port} overflowed'
    relief: the SYN queue on port {e.port} has room again
    short: More handshakes were pending than the listener's backlog allows.
    units:
      last_seconds_ago: {label: First seen, unit: seconds ago}
      answer: {label: Kernel response}
      line: {label: Message}
    by_hand:
      - say: Check whether the counters are still rising
        run: nstat -asz TcpExtSyncookiesSent TcpExtTCPReqQFullDrop TcpExtListenOverflows
    looks_like:
      - An ongoing flood is reported as `syn-cookies-sent` or `syn-queue-full`.
    sources:
      - "\"Possible SYN flooding\" in linux net/ipv4/tcp_input.c"

  - id: network-loop
    title: Possible network loop
    keywords: [STP, bridge loop, broadcast storm]
    each: 'kernel_tables.machine ? kernel_log.events : not_applicable("a container has no kernel log of its own")'
    as: e
    where: e.kind == "own-address"
    when: e.last_seconds_ago < max(double(params.recent), host.log_seconds)
    age: e.last_seconds_ago
    severity: warning
    scope:
      interface: e.device
    evidence:
      last_seconds_ago: e.last_seconds_ago
      lines: e.count
      line: e.text
    inspect:
      - run: "dmesg -T | grep -iE 'own address as source' | tail"
    say: "{e.device} received packets with this host's own MAC address as the source, {e.last_seconds_ago} s ago"
    because: >-
      Either the network has a loop, such as two links between switches without spanning tree, or another machine has
      the same MAC address, such as a cloned VM. Switches then learn the address on the wrong port, and traffic for this
      host is misdirected.
    harm: traffic to this host on {e.device} may be misdirected
    relief: this host is no longer receiving its own packets
    short: The network on this port has a loop, or another machine has the same MAC address.
    units:
      last_seconds_ago: {label: Last seen, unit: seconds ago}
      lines: {label: Log messages}
      line: {label: Latest message}
    by_hand:
      - say: Look for another machine with this MAC address, or for a second link to the same network
        run: "bridge fdb show dev {e.device}"
    explains: [link-flaps]
    looks_like:
      - "A bond can look like a loop if its switch ports are not in a port channel, because its broadcasts return through the other member. See `bond-degraded`."
    sources:
      - "\"with own address as source address\" in linux net/bridge/br_fdb.c"

  - id: address-used-twice
    title: Kernel logged a duplicate IPv6 address
    keywords: [DAD, duplicate IP]
    each: 'kernel_tables.machine ? kernel_log.events : not_applicable("a container has no kernel log of its own")'
    as: e
    where: e.kind == "duplicate-address"
    when: e.last_seconds_ago < max(3600.0, host.log_seconds)
    age: e.last_seconds_ago
    severity: warning
    scope:
      interface: e.device
      address: e.subject
    evidence:
      last_seconds_ago: e.last_seconds_ago
      line: e.text
    inspect:
      - run: "dmesg -T | grep -iE 'duplicate address' | tail"
    say: >-
      another machine was already using the IPv6 address {e.subject} when it was added to {e.device == "" ? "this host"
      : e.device}
    because: >-
      Another machine responded during duplicate address detection (DAD). The kernel does not use the address, so
      services on it are unreachable. Newer kernels include the other machine's MAC address in the message.
    harm: "{e.subject} is unusable on this host"
    relief: "{e.subject} is no longer a duplicate"
    short: Another machine on the network has the same IPv6 address.
    units:
      last_seconds_ago: {label: Seen, unit: seconds ago}
      line: {label: Message}
    by_hand:
      - say: Use the logged MAC address to find the other machine, then change the IPv6 address on either host
        run: ip -6 addr show dadfailed
    explains: [ipv6-duplicate-address]
    looks_like:
      - "If the MAC address in the kernel log is this host's own, there is no duplicate. A network loop is reflecting the host's DAD probes."
    sources:
      - RFC 4862, section 5.4

  - id: clocksource-slow
    title: Kernel fell back to a slow clocksource
    keywords: [TSC, HPET, clocksource]
    each: 'kernel_tables.machine ? kernel_log.events : not_applicable("a container has no kernel log of its own")'
    as: e
    where: e.kind == "clock-unstable"
    when: clock.clocksource in ["hpet", "acpi_pm", "jiffies", "refined-jiffies"]
    severity: warning
    scope:
      clocksource: clock.clocksource
    evidence:
      clocksource: clock.clocksource
      given_up: e.subject
      seconds_ago: e.last_seconds_ago
      line: e.text
    inspect:
      - run: "cat /sys/devices/system/clocksource/clocksource0/current_clocksource"
    say: the kernel marked the clocksource {e.subject} as unstable and switched to {clock.clocksource}, which is slow
    because: >-
      Reading the time from hpet or acpi_pm takes a system call and about a microsecond, instead of a few nanoseconds.
      Packets and log lines each need several timestamps, so busy servers and routers lose throughput.
    harm: high-throughput services on this host may slow down
    relief: the host is using a fast clocksource again
    short: The kernel marked {e.subject} as unstable and fell back to a slow clocksource.
    units:
      clocksource: {label: Clocksource}
      given_up: {label: Marked unstable}
      seconds_ago: {label: Switched, unit: seconds ago}
      line: {label: Message}
    by_hand:
      - say: List the available clocksources
        run: cat /sys/devices/system/clocksource/clocksource0/available_clocksource
      - say: >-
          Update the firmware and the kernel. The kernel does not try {e.subject} again until the next boot. If the
          hardware is known to be good, boot with tsc=reliable
    looks_like:
      - A virtual machine that switched to kvm-clock or another fast clocksource is not reported.
    sources:
      - "\"Marking clocksource\" in linux kernel/time/clocksource.c"

  - id: tasks-hung
    title: Hung tasks
    keywords: [hung task, hung_task_timeout_secs, D state]
    let:
      hung: >-
        kernel_log.events.filter(e, e.kind == "task-hung"
        && e.last_seconds_ago < max(double(params.recent), host.log_seconds))
    when: 'kernel_tables.machine ? hung.size() > 0 : not_applicable("a container has no kernel log of its own")'
    age: hung[0].last_seconds_ago
    severity: warning
    evidence:
      tasks: hung.map(e, e.subject).take(10)
      lines: int(hung.map(e, e.count).sum())
      last_seconds_ago: hung[0].last_seconds_ago
    inspect:
      - run: "dmesg -T | grep 'blocked for more than' | tail"
    say: 'the kernel reported hung tasks: {hung.map(e, e.subject).take(3).join(", ")}'
    because: >-
      The task was in uninterruptible sleep for longer than kernel.hung_task_timeout_secs (120 by default), waiting for
      a disk, a network file system or a lock. It cannot be killed in that state. If it is a server, its clients get no
      response and its accept queue fills up.
    harm: "{hung[0].subject} was blocked in the kernel"
    relief: no tasks are hung
    short: Processes were blocked in the kernel, waiting for a disk, a network file system or a lock.
    units:
      tasks: {label: Processes}
      last_seconds_ago: {label: Last seen, unit: seconds ago}
      lines: {label: Log messages}
    by_hand:
      - say: Check what the hung tasks are blocked on
        run: ps -eo pid,stat,wchan:32,comm | awk '$2 ~ /^D/'
      - say: Check the disk or file server involved
    explains: [accept-queue-overflow, acceptor-blocked]
    looks_like:
      - A slow process is not reported. The kernel only logs tasks that have not run for the whole timeout.
    sources:
      - "hung_task_timeout_secs in https://docs.kernel.org/admin-guide/sysctl/kernel.html"

  - id: nfs-server-silent
    title: NFS server is not responding
    keywords: [NFS]
    each: 'kernel_tables.machine ? kernel_log.events : not_applicable("a container has no kernel log of its own")'
    as: e
    let:
      back: >-
        kernel_log.events.exists(o, o.kind == "nfs-back" && o.subject == e.subject
        && o.last_seconds_ago <= e.last_seconds_ago)
    where: e.kind == "nfs-silent"
    # The kernel logs one message when the server stops responding, and another when it recovers.
    when: 'e.last_seconds_ago == null ? unknown("the kernel log has no timestamps") : !back'
    whole: false
    severity:
      critical: e.last_seconds_ago < 86400.0
      else: warning
    scope:
      server: e.subject
    evidence:
      seconds_ago: e.last_seconds_ago
      lines: e.count
      line: e.text
    inspect:
      - run: "dmesg -T | grep 'nfs: server' | tail"
    say: NFS server {e.subject} stopped responding {e.last_seconds_ago} s ago
    because: >-
      On a hard mount, every process that accesses a file blocks until the server responds, and so do the clients of
      those processes. The server is down, the path to it is broken, or a firewall or NAT device has dropped the
      connection state.
    harm: programs using NFS mounts from {e.subject} may hang
    relief: "{e.subject} is responding again"
    short: The NFS server is down or unreachable.
    units:
      seconds_ago: {label: Stopped responding, unit: seconds ago}
      lines: {label: Log messages}
      line: {label: Latest message}
    by_hand:
      - say: Check whether the server's NFS port is reachable
        run: "nc -zv -w 3 {e.subject} 2049"
      - say: List the blocked processes
        run: ps -eo pid,stat,wchan:32,comm | awk '$2 ~ /^D/'
    explains: [tasks-hung, accept-queue-overflow, acceptor-blocked]
    looks_like:
      - A server that has recovered is not reported. The kernel logs "OK" when it does.
    sources:
      - nfs(5), hard and soft; linux net/sunrpc/clnt.c

  - id: processes-killed
    title: OOM killer terminated a process
    keywords: [OOM, OOM killer, OOM kill, OOMKilled, out of memory]
    let:
      killed: >-
        kernel_log.events.filter(e, e.kind == "oom-kill"
        && e.last_seconds_ago < max(double(params.recent), host.log_seconds))
    when: 'kernel_tables.machine ? killed.size() > 0 : not_applicable("a container has no kernel log of its own")'
    age: killed[0].last_seconds_ago
    severity: warning
    evidence:
      processes: killed.map(e, e.subject).take(10)
      lines: int(killed.map(e, e.count).sum())
      last_seconds_ago: killed[0].last_seconds_ago
      line: killed[0].text
    inspect:
      - run: "dmesg -T | grep -i 'out of memory' | tail"
    say: >-
      the OOM killer terminated {killed[0].subject == "" ? "a container process" : killed[0].subject}
      {killed[0].last_seconds_ago} s ago
    because: >-
      The host or a cgroup ran out of memory, and the kernel killed the process with the highest OOM score. Its
      connections were closed, and new ones are refused until it restarts. This is likely to recur unless its memory use
      or its limit changes.
    harm: '{killed[0].subject == "" ? "a container" : killed[0].subject} was OOM-killed'
    relief: there are no recent OOM kills
    short: The host or a container ran out of memory.
    units:
      processes: {label: Killed}
      last_seconds_ago: {label: Last seen, unit: seconds ago}
      lines: {label: Log messages}
      line: {label: Latest message}
    by_hand:
      - say: Check what was using the memory at the time
        run: journalctl -k --since -1h | grep -iE "out of memory|oom"
      - say: Reduce the service's load or give it more memory, and make sure that it has restarted
    looks_like:
      - Running out of TCP socket memory is reported as `tcp-memory-exhausted`.
    sources:
      - "\"Out of memory: Killed process\" in linux mm/oom_kill.c"

  - id: impossible-sources
    title: Martian packets
    keywords: [martian, martian source, log_martians]
    each: 'kernel_tables.machine ? kernel_log.events : not_applicable("a container has no kernel log of its own")'
    as: e
    where: e.kind == "martian"
    when: e.last_seconds_ago < max(double(params.recent), host.log_seconds)
    age: e.last_seconds_ago
    severity: info
    scope:
      interface: e.device
    evidence:
      lines: e.count
      last_seconds_ago: e.last_seconds_ago
      line: e.text
    inspect:
      - run: "dmesg -T | grep martian | tail"
    say: "{e.device} received martian packets ({e.text})"
    because: >-
      The kernel drops packets whose source address is reserved, belongs to this host, or is routed through another
      interface. Spoofed packets need no action. If the source is a real client, routing to it is asymmetric.
    harm: no known impact; martian packets were dropped
    relief: no martian packets are arriving
    short: Packets arrived with a source address that is not valid on that interface.
    units:
      lines: {label: Log messages}
      last_seconds_ago: {label: Last seen, unit: seconds ago}
      line: {label: Latest message}
    by_hand:
      - say: Check which interface has the route back to the source address (after "from" in the message)
        run: ip route show
    looks_like:
      - Ongoing drops by a strict reverse path filter are reported, with a fix, as `rp-filter-drops`.
      - This check covers IPv4 only, because the kernel does not log martians for IPv6.
    sources:
      - "log_martians in https://docs.kernel.org/networking/ip-sysctl.html"
