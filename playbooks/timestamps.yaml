name: timestamps
title: TCP timestamps
description: Is tcp_tw_recycle dropping connections from clients behind NAT?
protocol: tcp
probes: [tcp_ext, sysctl_net, netns]

findings:
  - id: clients-refused-by-timestamps
    title: tcp_tw_recycle is dropping clients behind NAT
    keywords: [tcp_tw_recycle, PAWS]
    each: tcp_ext.namespaces
    as: [id, counters]
    let:
      # Before Linux 4.10 the setting is global, and only visible in the host's namespace.
      setting_netns: >-
        id in sysctl_net.namespaces && "net.ipv4.tcp_tw_recycle" in sysctl_net.namespaces[id] ? id
        : host_netns()
      recycle: sysctl(setting_netns, "net.ipv4.tcp_tw_recycle")
      label: netns_label(id)
      refused: delta(id, "PAWSPassive")
      per_second: rate(id, "PAWSPassive")
    # PAWSPassive only rises while tcp_tw_recycle is enabled.
    when: refused > 0
    severity: critical
    scope: {netns: id}
    summary: >-
      {label}: {refused} SYNs were dropped during the check, because their TCP timestamps were older than the last one
      from the same address
    impact:
      - when: label == "host"
        text: the host is dropping {about(per_second)} SYNs/s
      - text: "{label} is dropping {about(per_second)} SYNs/s"
    resolved: clients behind NAT can connect again
    cause: tcp_tw_recycle is dropping SYNs from clients behind NAT, because their TCP timestamps differ.
    explanation: >-
      With tcp_tw_recycle=1, the kernel remembers the last TCP timestamp from each address, and for 60 s drops any SYN
      with an older one (PAWSPassive). Clients behind the same NAT address have different timestamp clocks, so those
      whose clock is behind cannot connect. The drop is silent, and the client retries after 1, 3 and 7 seconds.
    past:
      count: refused
      of: delta(id, "PassiveOpens")
      summary: "{count} SYNs were dropped because of their TCP timestamps (tcp_tw_recycle){in_netns(label)}"
      impact: SYNs from clients behind NAT were dropped
    evidence:
      refused_per_second: {value: 'per_second', label: Dropped, unit: SYNs/s, proves: true}
      refused: {value: refused, label: Dropped during the check, unit: SYNs}
      refused_since_boot: {value: 'counter(id, "PAWSPassive")', label: Dropped since boot, unit: SYNs}
      accepted: {value: 'delta(id, "PassiveOpens")', label: Accepted during the check, unit: connections}
      listen_drops: {value: 'delta(id, "ListenDrops")', label: Dropped at listeners, unit: packets}
      listen_overflows: {value: 'delta(id, "ListenOverflows")', label: Dropped at full accept queues, unit: packets}
      tcp_tw_recycle: {value: recycle, label: tcp_tw_recycle}
      namespace: {value: label, label: Network namespace}
    inspect:
      - {run: "nstat -asz TcpExtPAWSPassive", netns: id}
      - {run: "sysctl net.ipv4.tcp_tw_recycle", netns: id}
    intermittent: true
    traffic: accepted
    fixes:
      - when: '"net.ipv4.tcp_tw_recycle" in sysctl_net.namespaces[setting_netns] && recycle != "0"'
        steps:
          - sysctl.set: {netns: "{setting_netns}", key: net.ipv4.tcp_tw_recycle, value: "0"}
            notes: Closed connections will stay in TIME_WAIT for the full 60 s, as they do on newer kernels.
    manual_steps:
      - text: Disable tcp_tw_recycle, which takes effect immediately
        run: sysctl -w net.ipv4.tcp_tw_recycle=0
      - text: Remove the setting from the file that applies it at boot. The sysctl was removed in Linux 4.12
        command: show sysctls tcp_tw_recycle
        run: grep -rs tcp_tw_recycle /etc/sysctl.conf /etc/sysctl.d /usr/lib/sysctl.d
    explains: [syn-retransmits, connections-failing]
    notes:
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
      label: netns_label(id)
      refusing: >-
        tcp_ext.namespaces.exists(k, "PAWSPassive" in tcp_ext.namespaces[k].delta
        && tcp_ext.namespaces[k].delta["PAWSPassive"] > 0)
    where: '"net.ipv4.tcp_tw_recycle" in values || (id in netns.namespaces && netns.namespaces[id].host)'
    when: >-
      "net.ipv4.tcp_tw_recycle" in values ? values["net.ipv4.tcp_tw_recycle"] != "0" && refusing == false
      : not_applicable("this kernel has no tcp_tw_recycle")
    whole: false
    severity: info
    scope: {netns: id}
    summary: "{label}: tcp_tw_recycle is enabled, so clients behind NAT may be dropped intermittently"
    impact: no impact yet; clients behind NAT may be dropped
    resolved: clients behind NAT are no longer at risk
    cause: tcp_tw_recycle is enabled, which breaks clients behind NAT.
    explanation: >-
      With tcp_tw_recycle, the kernel drops a SYN whose TCP timestamp is older than the last one from the same address.
      Clients behind the same NAT address have different timestamp clocks. The setting was removed in Linux 4.12 because
      of such failures.
    present_only: Past drops are reported as `clients-refused-by-timestamps`.
    evidence:
      tcp_tw_recycle: {value: 'values["net.ipv4.tcp_tw_recycle"]', label: tcp_tw_recycle}
      namespace: {value: label, label: Network namespace}
    inspect:
      - {run: "sysctl net.ipv4.tcp_tw_recycle", netns: id}
    intermittent: true
    fixes:
      - steps:
          - sysctl.set: {netns: "{id}", key: net.ipv4.tcp_tw_recycle, value: "0"}
            notes: Closed connections will stay in TIME_WAIT for the full 60 s, as they do on newer kernels.
    manual_steps:
      - text: Remove the setting from the file that applies it at boot
        command: show sysctls tcp_tw_recycle
        run: grep -rs tcp_tw_recycle /etc/sysctl.conf /etc/sysctl.d /usr/lib/sysctl.d
    notes:
      - tcp_tw_reuse is a different setting. It affects only outgoing connections, and works with NAT.
    sources:
      - "tcp_tw_recycle in linux 3.10 Documentation/networking/ip-sysctl.txt"
