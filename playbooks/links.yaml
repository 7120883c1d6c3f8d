name: links
title: Link flapping
about: Is an interface repeatedly losing its link?
probes: [links, kernel_log]

findings:
  - id: link-flaps
    title: Link is flapping
    keywords: [flapping, carrier, carrier_changes]
    each: links.links
    as: l
    let:
      # The log can cover weeks, so the count is scaled to a rate per 10 minutes.
      written: >-
        kernel_log.events.filter(e, e.kind == "link-down" && e.device == l.name &&
        e.last_seconds_ago < max(600.0, host.log_seconds)
        && double(e.count) * 600.0 / max(600.0, e.first_seconds_ago - e.last_seconds_ago) >= 2.0)
      seen_now: >-
        l.carrier_changes == null ? not_applicable("this kernel does not count carrier changes")
        : l.carrier_flaps >= 2 && l.carrier_changes >= 6
    # Host-side veth interfaces go up and down with their containers.
    where: l.physical || l.master == ""
    when: written.size() > 0 || seen_now
    age: 'seen_now ? null : written[0].last_seconds_ago'
    severity: warning
    past:
      count: l.carrier_flaps
      least: 2
      when: l.kind != "bridge" && count < l.carrier_changes
      warning: l.physical || l.kind == "bond" || count >= 4
      say: the carrier of {l.name} changed {count} times
      harm: "{l.name} lost its link"
    scope:
      interface: l.name
    evidence:
      changes_during_the_visit: l.carrier_flaps
      changes_so_far: l.carrier_changes
      times_down_in_the_log: written.map(e, e.count)
      seconds_since_the_last: written.map(e, e.last_seconds_ago)
      carrier: l.carrier
      driver: l.driver
      speed_mbit: l.speed
      duplex: l.duplex
      master: l.master
    inspect:
      - run: "cat /sys/class/net/{l.name}/carrier_changes"
    say: >-
      {l.name} is flapping: {seen_now ? string(l.carrier_flaps) + " carrier changes during the check" : "the kernel
      logged link down " + string(written[0].count) + " times, most recently " +
      string(int(written[0].last_seconds_ago)) + " s ago"}
    because: >-
      Common causes are a faulty cable, transceiver or switch port, a driver that keeps resetting, or LACP or spanning
      tree disabling the port. Each flap drops packets, flushes neighbor entries, and can move routes and virtual
      addresses.
    harm: connections through {l.name} may stall intermittently
    relief: the link on {l.name} is stable
    short: "{l.name} keeps losing its link, which points to its cable, transceiver, switch port or driver."
    units:
      changes_during_the_visit: {label: Carrier changes during the check}
      times_down_in_the_log: {label: Link-down messages}
      seconds_since_the_last: {label: Last seen, unit: seconds ago}
      changes_so_far: {label: Total carrier changes}
      carrier: {label: Carrier}
      speed_mbit: {label: Speed, unit: Mbit/s}
      duplex: {label: Duplex}
      driver: {label: Driver}
      master: {label: Member of}
    by_hand:
      - say: Check when the link goes down and what the driver logs
        run: "dmesg -T | grep -w {l.name} | tail"
      - say: Try a different cable, then transceiver, then switch port, until the carrier change count stops rising
        run: "cat /sys/class/net/{l.name}/carrier_changes"
      - say: Check on the switch whether LACP or spanning tree is disabling the port
    looks_like:
      - "A single outage, such as a moved cable, is not reported. netdiag reports a link that goes down at least twice in 10 minutes."
      - Host-side veth interfaces on a bridge are ignored, because they go up and down with their containers.
    sources:
      - /sys/class/net/*/carrier_changes; driver messages in the kernel log
