name: vrrp
title: Virtual router addresses
about: Does exactly one host hold each VRRP address, does it stay there, and if not, who is to blame?
params:
  moves:
    type: integer
    about: changes of place in ten minutes that are flapping
    default: 3
    min: 2
probes: [keepalived, keepalived_log, identity]

findings:
  - id: vrrp-split-brain
    title: Two hosts hold one virtual address
    each: keepalived.instances
    as: i
    across: [keepalived]
    match: >-
      keepalived.instances.map(i, i.addresses + (i.networks.size() == 0 ? ["VRRP " + string(i.vrid)]
      : i.networks.map(n, "VRRP " + string(i.vrid) + " " + n)))
    same_moment: true  # the addresses move
    let:
      # the same address on one network; another site may use both for itself, so a common network is needed
      rivals: >-
        others.filter(o, has(o.keepalived) && o.keepalived.instances.exists(j, j.held.exists(a, a in i.held)
        && (j.networks.size() == 0 || i.networks.size() == 0 || j.networks.exists(n, n in i.networks))))
      names: rivals.map(o, o.host)
      accompanied: others.exists(o, has(o.keepalived) && o.keepalived.instances.exists(j, j.vrid == i.vrid))
      theirs: >-
        rivals.map(o, o.keepalived.instances.filter(j, j.held.exists(a, a in i.held))[0])
      ids_differ: theirs.exists(j, j.vrid != i.vrid)
      heard_here: i.multicast_in != null && i.multicast_in > 0
      heard_there: theirs.exists(j, j.multicast_in != null && j.multicast_in > 0)
      intervals_differ: theirs.exists(j, j.advert_interval != i.advert_interval)
      daemon_gone: i.pid == 0 || theirs.exists(j, j.pid == 0)
    when: >-
      i.held.size() > 0 && (others.exists(o, o.keepalived.instances.exists(j, j.held.exists(a, a in i.held)
      && (j.networks.size() == 0 || i.networks.size() == 0 || j.networks.exists(n, n in i.networks))))
      || (!accompanied && unknown("this host holds " + i.held.join(", ") + "; whether another one does too can be told only when the"
      + " hosts of VRRP group " + string(i.vrid) + " are read in one run: ask for their group")))
    whole: false
    severity: critical
    scope:
      netns: i.netns
      instance: i.name
      vrid: i.vrid
    evidence:
      addresses: i.held
      also_on: names
      interface: i.interface
      priority: i.priority
      their_priorities: theirs.map(j, j.priority)
      their_vrids: theirs.map(j, j.vrid)
      multicast_received_here: i.multicast_in
      multicast_sent_here: i.multicast_out
      multicast_received_there: theirs.map(j, j.multicast_in)
      multicast_sent_there: theirs.map(j, j.multicast_out)
      namespace: i.netns_label
      keepalived_pid: i.pid
    say: "{i.held} is on this host and on {names} at the same time (VRRP {i.vrid}, {i.interface})"
    because: >-
      {daemon_gone
      ? "On one of them keepalived does not run any more and its address was left behind: take the address away there, or start keepalived."
      : ids_differ
      ? "Their virtual router ids differ, so neither takes the other for its peer: give both the same virtual_router_id."
      : !heard_here && !heard_there
      ? "Neither received any multicast during the visit, though both send: the network between them drops VRRP (224.0.0.18, IP protocol 112): multicast snooping without a querier, a filter, or a cut link. Neither keepalived is at fault."
      : !heard_here
      ? "This host received no multicast during the visit while the other did: the path towards this host drops VRRP (224.0.0.18, protocol 112): snooping, filter, or a port that does not flood multicast."
      : !heard_there
      ? "The other host received no multicast during the visit while this one did: the path towards it drops VRRP (224.0.0.18, protocol 112): snooping, filter, or a port that does not flood multicast."
      : intervals_differ
      ? "Multicast arrives at both, and their advert intervals differ: VRRPv2 refuses adverts of another interval."
      : "Multicast arrives at both, so the adverts are refused or filtered on the hosts: a firewall that drops protocol 112, another password, version or interval. Look at what their logs say of received adverts."}
      Clients reach the one whose ARP answer came last; connections break whenever that changes.
      Nothing is proposed: which of the two should let go only the path between them decides, and keepalived does it by
      itself as soon as it hears the other.
    harm: "connections through {i.held[0]} break"
    relief: "connections through {i.held[0]} hold again"
    short: >-
      {daemon_gone ? "keepalived has ended on one of two hosts, and left the address behind there."
      : ids_differ ? "Two hosts hold the address, because their virtual router ids differ."
      : !heard_here || !heard_there ? "Two hosts hold the address, because they do not hear each other (VRRP)."
      : "Two hosts hold the address, because they refuse each other's adverts (VRRP)."}
    units:
      addresses: {label: Addresses}
      also_on: {label: Also on}
      multicast_sent_here: {label: Multicast sent here, unit: packets}
      multicast_received_here: {label: Multicast received here, unit: packets}
      multicast_sent_there: {label: Multicast sent there, unit: packets}
      multicast_received_there: {label: Multicast received there, unit: packets}
      priority: {label: Priority here}
      their_priorities: {label: Priority there}
      their_vrids: {label: Virtual router id there}
      interface: {label: Interface}
      keepalived_pid: {label: Process id of keepalived}
      namespace: {label: Network namespace}
    by_hand:
      - say: '{daemon_gone ? "Start keepalived again" : ""}'
        on: '{i.pid == 0 ? "" : names[0]}'
        run: systemctl start keepalived
      - say: '{daemon_gone ? "" : "See on both whose adverts arrive (package tcpdump)"}'
        run: "timeout 10 tcpdump -lpnn -i {i.interface} proto 112"
      - say: >-
          {daemon_gone ? ""
          : ids_differ ? "Give both the same virtual_router_id in keepalived.conf"
          : !heard_here || !heard_there ? "Let VRRP through between them (224.0.0.18, IP protocol 112): look for a
          filter, a port that does not flood multicast, or IGMP snooping without a querier"
          : "Let protocol 112 in on both, and give them the same VRRP version, password and advert_int"}
      # Deleting the address does not help: keepalived adds it again within seconds.
      - say: '{daemon_gone ? "" : "Until then, stop keepalived on the router with the lower priority. This disables failover"}'
        on: '{i.priority < theirs[0].priority ? "" : names[0]}'
        run: systemctl stop keepalived
    explains: [vrrp-adverts-late, vrrp-flapping]
    looks_like:
      - "Two sites that use the same address on networks of their own: they must share a network."
      - "A host whose group was not read in the same run: then it is unknown."
      - >-
        A hand-over under way: the address is gone from the first host before the second is read, as a rule; ask
        again.
    sources:
      - RFC 3768 (VRRPv2), RFC 5798 (VRRPv3); keepalived.conf(5)

  - id: vrrp-starved
    title: keepalived waits for a CPU and the address moves
    each: keepalived_log.routers
    as: r
    let:
      mine: keepalived.instances.filter(i, i.pid == r.pid && i.name == r.name)
      # What stands still with its machine, or is frozen, is not ready to run and waits for nothing. Each slice costs a
      # little waiting on any host: in months that adds up to more than a stall.
      waited: >-
        mine.exists(i, !i.stopped && (i.throttled > 0 || (i.waited != null && i.waited >= i.advert_interval)
        || (i.waited_since_start != null && i.slices_since_start != null
        && i.waited_since_start >= 0.8 * r.longest_stall + 0.0001 * double(i.slices_since_start))))
      throttled: mine.exists(i, i.throttled > 0)
      realtime: mine.exists(i, i.policy == "rr" || i.policy == "fifo" || i.policy == "deadline")
      denied: mine.exists(i, i.realtime_denied)
    where: r.moves >= params.moves && r.flapping && r.cause == "stall"
    when: >-
      waited || (mine.exists(i, i.waited_since_start != null && i.slices_since_start != null) ? false
      : not_applicable("this kernel does not count how long a process waits for a CPU (no schedstat)"))
    severity: critical
    scope:
      netns: r.netns
      instance: r.name
      vrid: r.vrid
    evidence:
      longest_stall_seconds: r.longest_stall
      stalls: r.stalls
      moves: r.moves
      seconds_since_last: r.last_move
      waited_for_cpu_seconds: mine.map(i, i.waited)
      waited_since_start_seconds: mine.map(i, i.waited_since_start)
      throttled: mine.map(i, i.throttled)
      policy: mine.map(i, i.policy)
      realtime_priority: mine.map(i, i.realtime_priority)
      keepalived_pid: r.pid
      unit: r.unit
      cpu_steal: keepalived.steal
      cpu_pressure: keepalived.cpu_pressure
      namespace: r.netns_label
    say: >-
      keepalived[{r.pid}] was ready to run and got no CPU, for up to {r.longest_stall} s; {r.addresses} moved
      {r.moves} times in ten minutes
    because: >-
      Its own timers were late {r.stalls} times: it sent no adverts meanwhile, and the peer took over.
      {mine.exists(i, i.waited_since_start != null && i.waited_since_start > 0.0) ? "The kernel counts that it was ready and waited (run delay)." : "How long it waited this kernel does not count (no schedstat)."}
      {throttled
      ? "Its control group used up its CPU quota during this visit: something else in it eats what keepalived needs."
      : "Its control group used up no quota during this visit: the host's CPUs are busy with other work, or the
      quota is used up now and then."} {realtime ? "It is real-time already, so nothing is proposed: a real-time share
      that is used up, or others of a higher priority, keep it waiting."
      : denied ? "Its cgroup has no real-time budget (cpu.rt_runtime_us is 0), so the kernel refuses real-time priority,
      and vrrp_rt_priority has no effect." : ""}
    harm: "connections through {r.addresses[0]} broke {r.moves} times in 10 min"
    relief: "connections through {r.addresses[0]} hold again"
    short: "keepalived gets no CPU for up to {r.longest_stall} seconds, so the other router takes over."
    units:
      moves: {label: Moved, unit: times in ten minutes}
      seconds_since_last: {label: Last time, unit: seconds ago}
      longest_stall_seconds: {label: Stood still for up to, unit: seconds}
      stalls: {label: Stood still, unit: times}
      waited_for_cpu_seconds: {label: Waited for a CPU while netdiag looked, unit: seconds}
      waited_since_start_seconds: {label: Waited for one since it started, unit: seconds}
      throttled: {label: CPU quota used up, unit: times}
      cpu_pressure: {label: Time in which programs wait for a CPU, unit: share}
      cpu_steal: {label: Taken by the hypervisor, unit: share}
      policy: {label: Scheduling}
      realtime_priority: {label: Real-time priority}
      keepalived_pid: {label: Process id of keepalived}
      unit: {label: Service}
      namespace: {label: Network namespace}
    by_hand:
      - say: See what takes the CPUs
        run: top -b -n 1 | head -n 20
      - say: >-
          {realtime || denied ? "" : "Add \"vrrp_rt_priority 50\" to global_defs in " + mine[0].config + ", then reload
          keepalived"}
        run: systemctl reload keepalived
      - say: >-
          {realtime || denied ? "Give" : "Or give"} keepalived more CPU time: raise its CPU quota (CPUQuota=), or limit the
          other processes
    explains: [vrrp-flapping, vrrp-adverts-late, vrrp-sender-silent, vrrp-split-brain]
    offer:
      - action: process.realtime
        when: "!realtime && !denied"
        with:
          pid: "{r.pid}"
          start_time: "{mine[0].start_time}"
        say: >-
          Lets keepalived[{r.pid}] run before everything that is not real-time, whatever eats its quota or the
          CPUs, and watches for a while whether it still waits. It does not last beyond a restart of keepalived,
          and what eats them goes on.
    looks_like:
      - >-
        A machine that stands still (a suspended guest, a freezer): nothing is ready to run, nothing waits, and no
        priority helps. That is `vrrp-flapping` by itself.
      - "A daemon of months: it has waited for minutes in small pieces, as all do; a tenth of a millisecond a slice is left out."
      - "A kernel without schedstat: that it waited is told only by a quota that was used up during the visit."
    sources:
      - keepalived.conf(5), vrrp_rt_priority; sched(7), SCHED_RR and reset-on-fork
      - linux Documentation/scheduler/sched-stats.rst (/proc/PID/schedstat), sched-bwc.rst (nr_throttled)
      - linux Documentation/scheduler/sched-rt-group.rst (sched_rt_runtime_us, cpu.rt_runtime_us)

  - id: vrrp-flapping
    title: Virtual address changes places again and again
    each: keepalived_log.routers
    as: r
    across: [keepalived_log]
    match: keepalived_log.routers.map(r, r.networks.map(n, string(r.vrid) + " " + n))
    let:
      stalled: >-
        others.filter(o, has(o.keepalived_log) && o.keepalived_log.routers.exists(p, p.vrid == r.vrid && p.cause == "stall"
        && p.networks.exists(n, n in r.networks))).map(o, o.host)
      checked: >-
        others.filter(o, has(o.keepalived_log) && o.keepalived_log.routers.exists(p, p.vrid == r.vrid
        && p.cause == "check" && p.networks.exists(n, n in r.networks))).map(o, o.host)
      deaf: >-
        others.filter(o, has(o.keepalived_log) && o.keepalived_log.routers.exists(p, p.vrid == r.vrid
        && p.late > 0 && p.networks.exists(n, n in r.networks))).map(o, o.host)
      mine: keepalived.instances.filter(i, i.pid == r.pid && i.name == r.name)
      # as in vrrp-starved
      waited: >-
        mine.exists(i, !i.stopped && (i.throttled > 0 || (i.waited != null && i.waited >= i.advert_interval)
        || (i.waited_since_start != null && i.slices_since_start != null
        && i.waited_since_start >= 0.8 * r.longest_stall + 0.0001 * double(i.slices_since_start))))
      told: mine.exists(i, i.waited_since_start != null)
    when: r.moves >= params.moves && r.flapping
    severity: critical
    scope:
      netns: r.netns
      instance: r.name
      vrid: r.vrid
    evidence:
      moves: r.moves
      seconds_since_last: r.last_move
      cause: r.cause
      missed_adverts_on: deaf
      stalls: r.stalls
      longest_stall_seconds: r.longest_stall
      adverts_missed: r.late
      checks_changed: r.checks
      rivals: r.rivals
      stalled_on: stalled
      log: keepalived_log.source
      log_reaches_seconds: keepalived_log.reaches
      waited_for_cpu_seconds: mine.map(i, i.waited)
      waited_since_start_seconds: mine.map(i, i.waited_since_start)
      cpu_steal: keepalived.steal
      cpu_pressure: keepalived.cpu_pressure
      interface: r.interface
      namespace: r.netns_label
    say: >-
      {r.name} (VRRP {r.vrid}, {r.interface}): {r.addresses} moved {r.moves} times in ten minutes, the last time
      {r.last_move} s ago
    because: >-
      {r.cause == "stall"
      ? "Starved sender, not the network: keepalived on this host did not run for up to " + string(r.longest_stall) + " s (its own timers say so, " + string(r.stalls) + " times), sent no adverts meanwhile, and the peer took over."
      : r.cause == "adverts" && stalled.size() > 0
      ? "The adverts of " + stalled.join(", ") + " stayed away because keepalived there did not run (its own timers say so): a starved sender, not the network. Mend that host."
      : r.cause == "adverts"
      ? "Adverts of the master stayed away for " + string(r.master_down) + " s and more; no host that was read says that it stalled. The network between them drops or delays multicast."
      : r.cause == "check"
      ? "A tracked check of this host comes and goes (" + r.checks.join(", ") + "): VRRP does what it is told. Mend what the check looks at, or give it rise, fall and a weight that one failure does not exceed."
      : r.cause == "peer"
      ? "The priority of the other router rises and falls" + (checked.size() > 0 ? ": a tracked check of " + checked.join(", ") + " comes and goes." : ": a tracked check there comes and goes. Ask for the whole group.")
      : r.cause == "interface" ? "The interface goes down and up: the link is the fault, not VRRP."
      : r.cause == "election"
      ? "Another router takes over although this one runs and holds the addresses" + (deaf.size() > 0 ? ": the adverts of this one did not reach " + deaf.join(", ") + " in time, and nothing stalled here. The network between them drops or delays multicast." : ". Read the whole group in one run to see what it missed.")
      : r.cause == "refused" ? "Adverts arrive and are refused: password, version, interval or addresses of the two configurations differ."
      : "The addresses are handed over again and again; the log says nothing of lost adverts, checks, links or stalls: somebody stops and starts keepalived."}
      {r.cause != "stall" ? ""
      : waited ? "It was ready to run and got no CPU (`vrrp-starved`)."
      : "The machine, its hypervisor or its control group stood still: look at steal, CPU quota, suspended guests, swapping."
      + (told ? " It was not seen waiting for a CPU, so a higher priority would not help." : " Whether it waited for a CPU this kernel does not tell.")}
      Every move breaks connections and takes clients seconds until ARP follows. Nothing is proposed for the move
      itself: what starves, drops or fails is mended where it is.
    harm: "connections through {r.addresses[0]} broke {r.moves} times in 10 min"
    relief: "connections through {r.addresses[0]} hold again"
    short: >-
      {r.cause == "stall" ? "keepalived on this host stood still and sent no adverts, so the other router took over."
      : r.cause == "adverts" && stalled.size() > 0 ? "keepalived on " + stalled.join(", ") + " stood still and sent no
      adverts."
      : r.cause == "adverts" ? "Adverts of the other router (VRRP) do not arrive in time."
      : r.cause == "check" ? "A health check of keepalived on this host fails and recovers (" + r.checks.join(", ") +
      ")."
      : r.cause == "peer" ? "A health check of keepalived on the other router fails and recovers."
      : r.cause == "interface" ? "The link of " + r.interface + " goes down and up."
      : r.cause == "election" ? "The other router takes over although this one runs: its adverts (VRRP) do not arrive
      there."
      : r.cause == "refused" ? "Adverts (VRRP) arrive and are refused: the two configurations differ."
      : "Somebody stops and starts keepalived again and again."}
    units:
      moves: {label: Moved, unit: times in ten minutes}
      seconds_since_last: {label: Last time, unit: seconds ago}
      cause: {label: Kind of cause}
      checks_changed: {label: Checks that change}
      missed_adverts_on: {label: Adverts missed on}
      adverts_missed: {label: Adverts missed here, unit: times}
      stalls: {label: Stood still, unit: times}
      longest_stall_seconds: {label: Stood still for up to, unit: seconds}
      stalled_on: {label: Stood still on}
      rivals: {label: The other router}
      waited_for_cpu_seconds: {label: Waited for a CPU while netdiag looked, unit: seconds}
      waited_since_start_seconds: {label: Waited for one since it started, unit: seconds}
      cpu_pressure: {label: Time in which programs wait for a CPU, unit: share}
      cpu_steal: {label: Taken by the hypervisor, unit: share}
      interface: {label: Interface}
      namespace: {label: Network namespace}
      log: {label: Log}
      log_reaches_seconds: {label: Log goes back, unit: seconds}
    by_hand:
      - say: '{keepalived_log.source == "journal" ? "Read what keepalived logged for each failover" : ""}'
        run: journalctl --since=-10min -t Keepalived_vrrp | grep -v 'gratuitous ARP' | tail -n 30
      - say: '{keepalived_log.source.startsWith("/") ? "Read what keepalived logged for each failover" : ""}'
        run: "grep -F -e {r.name} -e 'timer expired' -e VRRP_Script {keepalived_log.source} | grep -v 'gratuitous ARP' | tail -n 30"
      - say: >-
          {r.cause == "stall" && waited ? "Give keepalived more CPU time, or set vrrp_rt_priority in its global_defs"
          : r.cause == "stall" ? "Find out what pauses this host: swapping (vrrp_no_swap in global_defs prevents that), a
          frozen cgroup, or the hypervisor (snapshots, migrations)"
          : r.cause == "adverts" && stalled.size() > 0 ? "Follow the steps for " + stalled.join(", ") + ", where
          keepalived stalls"
          : r.cause == "adverts" || r.cause == "election" ? "Let VRRP through between them (224.0.0.18, IP protocol
          112): look for IGMP snooping without a querier, a filter, or a path that drops"
          : r.cause == "check" || r.cause == "peer" ? "Fix what the check tests, or raise fall and rise in its
          vrrp_script block"
          : r.cause == "interface" ? "Fix the link: cable, module, switch port"
          : r.cause == "refused" ? "Give both routers the same version, password, advert_int and addresses in
          keepalived.conf"
          : "Find who restarts keepalived: a configuration tool, a watchdog, a person"}
      # nopreempt does not help with missing adverts: the master never leaves its state, and wins the next election.
      - say: >-
          {r.cause in ["stall", "adverts", "election"] ? "Until then, raise advert_int so that three intervals outlast the
          gaps. Reload all routers together: while their intervals differ, both hold the address"
          : r.cause == "refused" ? ""
          : "Until then, set preempt_delay 300 and state BACKUP in vrrp_instance " + r.name + " on all routers, so that a
          recovered router waits before it takes the address back"}
    looks_like:
      - "One hand-over, or a planned one: moves are counted, and must still go on."
      - "A restart of keepalived: what the log tells of it counts as a hand-over."
    sources:
      - RFC 3768 (VRRPv2), RFC 5798 (VRRPv3); keepalived.conf(5)

  - id: vrrp-moved
    title: Virtual address has moved
    each: keepalived_log.routers
    as: r
    across: [keepalived_log]
    match: keepalived_log.routers.map(r, r.networks.map(n, string(r.vrid) + " " + n))
    let:
      stalled: >-
        others.filter(o, has(o.keepalived_log) && o.keepalived_log.routers.exists(p, p.vrid == r.vrid && p.cause == "stall"
        && p.networks.exists(n, n in r.networks))).map(o, o.host)
      mine: keepalived.instances.filter(i, i.pid == r.pid && i.name == r.name)
      # as in vrrp-starved
      waited: >-
        mine.exists(i, i.waited_since_start != null && i.slices_since_start != null
        && i.waited_since_start >= 0.8 * r.longest_stall + 0.0001 * double(i.slices_since_start))
      told: mine.exists(i, i.waited_since_start != null)
      stall: string(double(int(10.0 * r.longest_stall + 0.5)) / 10.0) + " s"
      ago: >-
        r.last_move == null ? "" : r.last_move >= 120.0 ? string(int(r.last_move / 60.0)) + " minutes ago"
        : string(int(r.last_move)) + " s ago"
      # keepalived 1 says nothing of late timers
      halted: r.cause == "stall" || (r.stood_still != "" && !(r.cause in ["check", "interface", "refused"]))
      why: >-
        waited && r.stalls > 0 ? ", for it got no CPU" : r.stood_still != "" ? ", for the whole machine stood still"
        : told ? ", probably for the whole machine stood still" : ""
      reason: >-
        halted ? "keepalived on this host did not run" + (r.longest_stall > 0.0 ? " for " + stall : "") + why
        : stalled.size() > 0 ? "keepalived on " + stalled.join(", ") + " did not run and sent no adverts"
        : r.cause == "adverts" ? "the master's adverts stayed away"
        : r.cause == "check" ? "a tracked check of this host changed (" + r.checks.join(", ") + ")"
        : r.cause == "peer" ? "the other router lowered its priority, as it does when a tracked check fails"
        : r.cause == "interface" ? "an interface went down or came up"
        : r.cause == "refused" ? "adverts arrived and were refused"
        : r.cause == "election" ? "another router took over, though this one ran" : "a router was stopped or started"
    # one that goes on is `vrrp-flapping`
    when: r.moves > 0 && !(r.moves >= params.moves && r.flapping)
    severity: info
    scope:
      netns: r.netns
      instance: r.name
      vrid: r.vrid
    evidence:
      moves: r.moves
      seconds_since_last: r.last_move
      cause: r.cause
      longest_stall_seconds: r.longest_stall
      others_noticed: r.stood_still
      waited_since_start_seconds: mine.map(i, i.waited_since_start)
      stolen_since_boot_seconds: keepalived.stolen_since_boot
      stalled_on: stalled
      interface: r.interface
      log: keepalived_log.source
    say: "{r.name} (VRRP {r.vrid}): {r.addresses} moved {ago}, because {reason}"
    because: >-
      {!halted ? "It is over. The next lines of keepalived's log, on each router of the group, tell more."
      : waited && r.stalls > 0 ? "It was ready to run and got no CPU: other programs, or a CPU quota, kept it waiting."
      : r.stood_still != "" ? "The whole machine stood still, and not keepalived alone: the log says \"" + r.stood_still + "\" at that time. A hypervisor pauses a guest for a snapshot, a migration or a backup."
      : told ? "It did not wait for a CPU, so the whole machine stood still (a snapshot, a migration or a backup of the guest), or it was stopped. Real-time priority does not help."
      : "Whether it waited for a CPU, or the whole machine stood still, this kernel does not tell."}
      {halted && keepalived.stolen_since_boot < r.longest_stall ? "Other guests did not take its CPUs: they took less than that since boot." : ""}
      {halted ? "Meanwhile it sent no adverts, and the other router took over." : ""}
    harm: "clients of {r.name} lost connections {ago}"
    relief: "the addresses of {r.name} stay where they are"
    short: "The addresses moved because {reason}."
    units:
      moves: {label: Moves in ten minutes}
      seconds_since_last: {label: Last move, unit: seconds ago}
      cause: {label: Cause}
      longest_stall_seconds: {label: keepalived did not run for, unit: seconds}
      others_noticed: {label: The kernel or chronyd logged}
      waited_since_start_seconds: {label: Waited for a CPU since its start, unit: seconds}
      stolen_since_boot_seconds: {label: CPU time that other guests took since boot, unit: seconds}
      stalled_on: {label: keepalived did not run on}
      interface: {label: Interface}
      log: {label: Log}
    by_hand:
      - say: Nothing has to be done for one move. Ask whoever runs the hypervisor what was done to the guest at that time
      - say: >-
          If it recurs, raise advert_int so that three intervals outlast the pause. Reload all routers together: while
          their intervals differ, both hold the address
    looks_like:
      - "Moves that go on: `vrrp-flapping`, which is critical."
      - "A late timer without a move: the pause was shorter than the other router waits."
    sources:
      - keepalived.conf(5); linux Documentation/scheduler/sched-stats.rst (/proc/PID/schedstat)

  - id: vrrp-adverts-late
    title: VRRP adverts stay away
    each: keepalived_log.routers
    as: r
    across: [keepalived_log]
    match: keepalived_log.routers.map(r, r.networks.map(n, string(r.vrid) + " " + n))
    let:
      stalled: >-
        others.filter(o, has(o.keepalived_log) && o.keepalived_log.routers.exists(p, p.vrid == r.vrid && p.cause == "stall"
        && p.networks.exists(n, n in r.networks))).map(o, o.host)
      mates: >-
        others.filter(o, has(o.keepalived_log) && o.keepalived_log.routers.exists(p, p.vrid == r.vrid
        && p.networks.exists(n, n in r.networks))).map(o, o.host)
      mine: keepalived.instances.filter(i, i.pid == r.pid && i.name == r.name)
    when: r.late >= 2 && r.late_now
    severity: critical
    scope:
      netns: r.netns
      instance: r.name
      vrid: r.vrid
    evidence:
      adverts_missed: r.late
      seconds_since_last: r.last_late
      gap_at_least_seconds: r.master_down
      advert_interval_seconds: r.advert_interval
      sender_stalled: stalled
      sender_read: mates
      multicast_received: mine.map(i, i.multicast_in)
      joined_the_group: mine.map(i, i.joined)
      dropped_at_the_socket: mine.map(i, i.adverts_dropped)
      log: keepalived_log.source
      interface: r.interface
      namespace: r.netns_label
    say: >-
      {r.name} (VRRP {r.vrid}, {r.interface}): {r.late} times no advert for {r.master_down} s and more, last
      {r.last_late} s ago
    because: >-
      {mine.exists(i, !i.joined)
      ? "The interface is no member of 224.0.0.18 any more (/proc/net/igmp): adverts that arrive are not delivered. keepalived joins when it starts: restart it, and find what took the membership away (an interface that was made anew)."
      : mine.exists(i, i.adverts_dropped > 0)
      ? "keepalived's own socket overflows: adverts arrive and are dropped because it does not read them in time."
      : stalled.size() > 0
      ? "keepalived on " + stalled.join(", ") + " did not run at those times (its own timers say so): it sent late. A starved sender, not the network."
      : mates.size() > 0
      ? "The sender (" + mates.join(", ") + ") says nothing of a stall, and this host's keepalived ran: the adverts were lost on the way. Look at multicast snooping (a querier?), port flooding of multicast, filters for protocol 112, and drops of the path."
      : "This host's keepalived ran in time. Whether the sender stalled or the network lost the adverts can be told when the sender is read in the same run."}
      Nothing is proposed on this host, which only hears too little.
    harm: "connections through {r.addresses[0]} break now and then"
    relief: "connections through {r.addresses[0]} hold again"
    short: >-
      {mine.exists(i, !i.joined) ? "This host does not listen to the adverts of the other router any more (VRRP)."
      : mine.exists(i, i.adverts_dropped > 0) ? "keepalived reads the adverts of the other router too slowly (VRRP)."
      : stalled.size() > 0 ? "keepalived on " + stalled.join(", ") + " stood still and sent its adverts late."
      : mates.size() > 0 ? "Adverts of the other router are lost on the way (VRRP)."
      : "Adverts of the other router stay away (VRRP)."}
    units:
      adverts_missed: {label: Stayed away, unit: times, proves: true}
      seconds_since_last: {label: Last time, unit: seconds ago}
      gap_at_least_seconds: {label: For at least, unit: seconds}
      advert_interval_seconds: {label: One is due every, unit: seconds}
      sender_stalled: {label: Sender stood still on}
      sender_read: {label: Other routers that were read}
      multicast_received: {label: Multicast received while netdiag looked, unit: packets}
      joined_the_group: {label: Listens to adverts}
      dropped_at_the_socket: {label: Read too late, unit: adverts}
      interface: {label: Interface}
      namespace: {label: Network namespace}
      log: {label: Log}
    by_hand:
      - say: Count adverts on both hosts at once (package tcpdump). That tells the sender from the path
        run: "timeout 30 tcpdump -lpnn -i {r.interface} proto 112"
      - say: >-
          {mine.exists(i, !i.joined) ? "Restart keepalived here, which joins the group again"
          : stalled.size() > 0 ? "Follow the steps for " + stalled.join(", ") + ", where keepalived stalls"
          : "If some are lost, look on the way for IGMP snooping without a querier, filters and drops"}
      - say: >-
          Until then, raise advert_int so that three intervals outlast the gaps. Reload all routers together: while their
          intervals differ, both hold the address
    explains: [vrrp-flapping]
    looks_like:
      - "A sender that stalls: where it was read in the same run, its own log says so and it is named."
      - "Adverts that arrive and are refused: the log tells of those in other words."
    sources:
      - RFC 3768 (VRRPv2), RFC 5798 (VRRPv3); keepalived.conf(5)

  - id: vrrp-sender-silent
    title: Master sends no adverts
    each: keepalived.instances
    as: i
    let:
      enough: keepalived.seconds >= 1.5 * i.advert_interval
      asleep: i.stopped || (enough && i.runs != null && i.runs == 0)
      mute: >-
        enough && i.peers.size() == 0 && i.joined &&
        (i.multicast_out == null ? not_applicable("this kernel does not count multicast") : i.multicast_out == 0)
    # what cannot be sent by IPv4 multicast is not counted there
    where: i.pid > 0 && i.held.size() > 0
    when: asleep || (mute && !i.held.exists(a, a.contains(":")))
    whole: false
    severity: critical
    scope:
      netns: i.netns
      instance: i.name
      vrid: i.vrid
    evidence:
      seconds: keepalived.seconds
      adverts_sent_at_most: i.multicast_out
      runs: i.runs
      stopped: i.stopped
      waited_for_cpu_seconds: i.waited
      throttled: i.throttled
      cpu_steal: keepalived.steal
      advert_interval_seconds: i.advert_interval
      namespace: i.netns_label
    say: >-
      {i.name} (VRRP {i.vrid}): holds {i.held} and sent no advert in {keepalived.seconds} s (one every
      {i.advert_interval} s is due)
    because: >-
      {i.stopped ? "Its process is stopped, or its control group frozen."
      : i.throttled > 0 ? "Its control group has used up its CPU quota."
      : i.runs == 0 ? "Its process did not run at all: it is starved or hangs."
      : "Its process runs, and no multicast leaves the namespace: a route, a filter (OUTPUT, protocol 112), or another interface than the configured one."}
      The peer takes over after {i.master_down} s while the address stays here too.
      Nothing is proposed: who stopped it knows why.
    harm: "connections through {i.held[0]} break"
    relief: "connections through {i.held[0]} hold again"
    short: >-
      {asleep ? "keepalived does not run, so the other router takes the address over, and this host keeps it too."
      : "keepalived sends adverts that do not leave this host, so the other router takes the address over too (VRRP)."}
    units:
      adverts_sent_at_most: {label: Sent, unit: adverts}
      seconds: {label: Within, unit: seconds}
      advert_interval_seconds: {label: One is due every, unit: seconds}
      stopped: {label: Stopped or frozen}
      runs: {label: Ran, unit: times}
      waited_for_cpu_seconds: {label: Waited for a CPU, unit: seconds}
      throttled: {label: CPU quota used up, unit: times}
      cpu_steal: {label: Taken by the hypervisor, unit: share}
      namespace: {label: Network namespace}
    by_hand:
      - say: '{i.stopped ? "Resume the process. If its cgroup is frozen, thaw it (systemctl thaw, docker unpause)" : ""}'
        run: "kill -CONT {i.pid}"
      - say: '{asleep && !i.stopped ? "See what takes the CPUs, and give keepalived more (CPUQuota= of its service)" : ""}'
        run: top -b -n 1 | head -n 20
      - say: '{asleep ? "" : "Find the firewall rule that drops outgoing IP protocol 112 (VRRP)"}'
        run: nft list ruleset || iptables-save
      - say: See whether adverts leave (package tcpdump)
        run: "timeout 10 tcpdump -lpnn -i {i.interface} proto 112"
    explains: [vrrp-split-brain, vrrp-flapping]
    looks_like:
      - "A router that is backup: it sends nothing, and is left out."
      - "A window shorter than one and a half advert intervals: then nothing is judged by it."
      - "Unicast peers and IPv6: the counter of multicast says nothing of those."
    sources:
      - RFC 3768 (VRRPv2), RFC 5798 (VRRPv3); keepalived.conf(5)

  - id: vrrp-no-master
    title: Nobody holds the virtual address
    each: keepalived.instances
    as: i
    across: [keepalived]
    match: >-
      keepalived.instances.map(i, i.addresses + (i.networks.size() == 0 ? ["VRRP " + string(i.vrid)]
      : i.networks.map(n, "VRRP " + string(i.vrid) + " " + n)))
    same_moment: true  # the addresses move
    let:
      mates: >-
        others.filter(o, has(o.keepalived) && o.keepalived.instances.exists(j, j.vrid == i.vrid
        && j.networks.exists(n, n in i.networks))).map(o, o.host)
    where: i.addresses.size() > 0 && i.held.size() == 0 && i.passing.size() == 0 && i.pid > 0
    when: >-
      mates.size() == 0 ? not_applicable("no other host of VRRP group " + string(i.vrid) + " was read in the same run")
      : !others.exists(o, o.keepalived.instances.exists(j, (j.held + j.passing).exists(a, a in i.addresses)))
    whole: true
    severity: critical
    scope:
      netns: i.netns
      instance: i.name
      vrid: i.vrid
    evidence:
      addresses: i.addresses
      asked: mates
      interface: i.interface
    say: "{i.addresses} (VRRP {i.vrid}) is on none of the hosts of its group that were read: this one, {mates}"
    because: >-
      Every router of the group is backup or faulty: interfaces or tracked checks that fail everywhere, or an election
      that has just begun. Nothing is proposed: an address put up by hand would be a second one as soon as a router
      recovers.
    harm: "nobody reaches {i.addresses[0]}"
    relief: "{i.addresses[0]} can be reached again"
    short: "No router of the group holds the address: all are backup or faulty (VRRP)."
    units:
      addresses: {label: Addresses}
      asked: {label: Also read}
      interface: {label: Interface}
    by_hand:
      - say: "See what fails, here and on {mates}"
        run: journalctl -u keepalived | tail -n 20
      - say: Fix it on one of them. The usual cause is an interface without carrier or a failing health check
    looks_like:
      - "Hosts of the group that were not read: then it is unknown."
      - "An election under way: it takes about three advert intervals; ask again."
    sources:
      - RFC 3768 (VRRPv2), RFC 5798 (VRRPv3); keepalived.conf(5)

  - id: vrrp-daemon-gone
    title: keepalived is configured and does not run
    each: keepalived.instances
    as: i
    when: i.pid == 0
    severity:
      critical: i.held.size() > 0
      else: info
    scope:
      instance: i.name
      vrid: i.vrid
    evidence:
      held: i.held
      addresses: i.addresses
      interface: i.interface
    say: >-
      {i.name} (VRRP {i.vrid}): keepalived does not run here
      {i.held.size() > 0 ? "and left " + i.held.join(", ") + " on the host" : "(its addresses are not here either)"}
    because: >-
      {i.held.size() > 0
      ? "It ended without taking its addresses away (killed, out of memory): another host will hold them too. Start keepalived, or take the addresses away."
      : "It was stopped, or has ended."}
      Nothing is proposed: it may have been stopped on purpose.
    harm: >-
      {i.held.size() > 0 ? "connections through " + i.held[0] + " break"
      : "nobody suffers, if another router is up"}
    relief: >-
      {i.held.size() > 0 ? "connections through " + i.held[0] + " hold again" : "a second router stands by again"}
    short: >-
      keepalived does not run{i.held.size() > 0 ? ", and left the address on this host" : " here"}.
    units:
      held: {label: Left behind}
      addresses: {label: Addresses}
      interface: {label: Interface}
    by_hand:
      # Not `keepalived -t && …`: the test also fails on warnings, such as scripts without enable_script_security.
      - say: Unless it was stopped on purpose, start it
        run: systemctl start keepalived
      - say: If it does not start, check its configuration
        run: keepalived -t
      - say: '{i.held.size() > 0 ? "If it is to stay stopped, take the address away" : ""}'
        run: 'ip addr del $(ip -o addr show to {i.held[0]} | awk ''{{print $4,"dev",$2}}'')'
    explains: [vrrp-split-brain]
    looks_like:
      - "A host on which keepalived was never set up: there is no configuration, and nothing applies."
    sources:
      - RFC 3768 (VRRPv2), RFC 5798 (VRRPv3); keepalived.conf(5)
