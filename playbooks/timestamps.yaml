name: timestamps
title: TCP timestamps
about: Is tcp_tw_recycle dropping connections from clients behind NAT?
probes: [tcp_ext, sysctl_net, netns]

findings:
  - id: clients-refused-by-timestamps
    title: tcp_tw_recycle is dropping clients behind NAT
    keywords: [tcp_tw_recycle, PAWS]
    each: tcp_ext.namespaces
    as: [id, counters]
    let:
      # Before Linux 4.10 the setting is global, and only visible in the host's namespace.
      place: >-
        id in sysctl_net.namespaces && "net.ipv4.tcp_tw_recycle" in sysctl_net.namespaces[id] ? id
        : netns.namespaces.filter(k, netns.namespaces[k].host)[0]
      recycle: sysctl(place, "net.ipv4.tcp_tw_recycle")
      label: 'id in netns.namespaces ? netns.namespaces[id].label : "net:[" + id + "]"'
      refused: delta(id, "PAWSPassive")
    # PAWSPassive only rises while tcp_tw_recycle is enabled.
    when: refused > 0
    severity: critical
    past:
      count: refused
      of: delta(id, "PassiveOpens")
      say: >-
        {count} SYNs were dropped because of their TCP timestamps (tcp_tw_recycle){label == "host" ? "" : " in " +
        label}
      harm: SYNs from clients behind NAT were dropped
    scope:
      netns: id
    evidence:
      refused_per_second: rate(id, "PAWSPassive")
      refused: refused
      refused_since_boot: counter(id, "PAWSPassive")
      listen_drops: delta(id, "ListenDrops")
      listen_overflows: delta(id, "ListenOverflows")
      accepted: delta(id, "PassiveOpens")
      tcp_tw_recycle: recycle
      namespace: label
    inspect:
      - {run: "nstat -asz TcpExtPAWSPassive", netns: id}
      - {run: "sysctl net.ipv4.tcp_tw_recycle", netns: id}
    say: >-
      {label}: {refused} SYNs were dropped during the check, because their TCP timestamps were older than the last one
      from the same address
    because: >-
      With tcp_tw_recycle=1, the kernel remembers the last TCP timestamp from each address, and for 60 s drops any SYN
      with an older one (PAWSPassive). Clients behind the same NAT address have different timestamp clocks, so those
      whose clock is behind cannot connect. The drop is silent, and the client retries after 1, 3 and 7 seconds.
    harm: '{label == "host" ? "the host" : label} is dropping {about(rate(id, "PAWSPassive"))} SYNs/s'
    relief: clients behind NAT can connect again
    short: tcp_tw_recycle is dropping SYNs from clients behind NAT, because their TCP timestamps differ.
    units:
      refused_per_second: {label: Dropped, unit: SYNs/s, proves: true}
      refused: {label: Dropped during the check, unit: SYNs}
      refused_since_boot: {label: Dropped since boot, unit: SYNs}
      accepted: {label: Accepted during the check, unit: connections}
      listen_drops: {label: Dropped at listeners, unit: packets}
      listen_overflows: {label: Dropped at full accept queues, unit: packets}
      tcp_tw_recycle: {label: tcp_tw_recycle}
      namespace: {label: Network namespace}
    by_hand:
      - say: Disable tcp_tw_recycle, which takes effect immediately
        run: sysctl -w net.ipv4.tcp_tw_recycle=0
      - say: Remove the setting from the file that applies it at boot. The sysctl was removed in Linux 4.12
        run: grep -rs tcp_tw_recycle /etc/sysctl.conf /etc/sysctl.d /usr/lib/sysctl.d
    explains: [syn-retransmits, connections-failing]
    offer:
      - action: sysctl.set
        when: '"net.ipv4.tcp_tw_recycle" in sysctl_net.namespaces[place] && recycle != "0"'
        with:
          netns: "{place}"
          key: net.ipv4.tcp_tw_recycle
          value: "0"
        say: Closed connections will stay in TIME_WAIT for the full 60 s, as they do on newer kernels.
    looks_like:
      - "If ListenOverflows is rising along with ListenDrops, the cause is a full accept queue instead."
      - "A SYN flood affects all clients, whereas tcp_tw_recycle affects only clients that share an address."
      - "Old segments on established connections (PAWSEstab) are harmless and are not reported."
    sources:
      - "linux 3.10 net/ipv4/tcp_ipv4.c, tcp_v4_conn_request() and tcp_peer_is_proven()"
      - "linux commit 4396e46187ca, which removed tcp_tw_recycle in 4.12"

  - id: timestamps-recycled
    title: tcp_tw_recycle is enabled
    keywords: [tcp_tw_recycle]
    each: sysctl_net.namespaces
    as: [id, values]
    let:
      label: 'id in netns.namespaces ? netns.namespaces[id].label : "net:[" + id + "]"'
      refusing: >-
        tcp_ext.namespaces.exists(k, "PAWSPassive" in tcp_ext.namespaces[k].delta
        && tcp_ext.namespaces[k].delta["PAWSPassive"] > 0)
    where: '"net.ipv4.tcp_tw_recycle" in values || (id in netns.namespaces && netns.namespaces[id].host)'
    when: >-
      "net.ipv4.tcp_tw_recycle" in values ? values["net.ipv4.tcp_tw_recycle"] != "0" && refusing == false
      : not_applicable("this kernel has no tcp_tw_recycle")
    whole: false
    severity: info
    present_only: Past drops are reported as `clients-refused-by-timestamps`.
    scope:
      netns: id
    evidence:
      tcp_tw_recycle: values["net.ipv4.tcp_tw_recycle"]
      namespace: label
    inspect:
      - {run: "sysctl net.ipv4.tcp_tw_recycle", netns: id}
    say: "{label}: tcp_tw_recycle is enabled, so clients behind NAT may be dropped intermittently"
    because: >-
      With tcp_tw_recycle, the kernel drops a SYN whose TCP timestamp is older than the last one from the same address.
      Clients behind the same NAT address have different timestamp clocks. The setting was removed in Linux 4.12 because
      of such failures.
    harm: no impact yet; clients behind NAT may be dropped
    relief: clients behind NAT are no longer at risk
    short: tcp_tw_recycle is enabled, which breaks clients behind NAT.
    units:
      tcp_tw_recycle: {label: tcp_tw_recycle}
      namespace: {label: Network namespace}
    by_hand:
      - say: Remove the setting from the file that applies it at boot
        run: grep -rs tcp_tw_recycle /etc/sysctl.conf /etc/sysctl.d /usr/lib/sysctl.d
    offer:
      - action: sysctl.set
        with:
          netns: "{id}"
          key: net.ipv4.tcp_tw_recycle
          value: "0"
        say: Closed connections will stay in TIME_WAIT for the full 60 s, as they do on newer kernels.
    looks_like:
      - tcp_tw_reuse is a different setting. It affects only outgoing connections, and works with NAT.
    sources:
      - "tcp_tw_recycle in linux 3.10 Documentation/networking/ip-sysctl.txt"
