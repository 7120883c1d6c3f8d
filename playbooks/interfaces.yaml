name: interfaces
title: Interfaces and MTU
about: Is an interface in use down, or does its MTU not match the rest of the path?
probes: [links, routes, kernel_log, netns]

findings:
  - id: interface-down
    title: Interface has no carrier
    keywords: [carrier, link down, NO-CARRIER, cable]
    each: links.links
    as: l
    let:
      host: netns.namespaces.filter(k, netns.namespaces[k].host)[0]
      used: l.name in routes.namespaces[host].interfaces || l.name in routes.namespaces[host].interfaces6
      only: links.links.filter(o, o.physical && o.admin_up && o.carrier == true).size() == 0
    where: l.admin_up && l.physical
    # An unplugged NIC is only a fault if routes use it. Network managers remove the routes when the link drops, so a
    # NIC that used to have a link also counts.
    when: >-
      (l.carrier == null ? unknown("the carrier of " + l.name + " was not read") : !l.carrier) &&
      (used || l.master != "" || (l.carrier_changes == null
      ? not_applicable("this kernel does not count carrier changes") : l.carrier_changes >= 2))
    severity:
      critical: used && only
      warning: used || l.master != ""
      else: info
    scope:
      interface: l.name
    evidence:
      operstate: l.operstate
      master: l.master
      carrier_changes: l.carrier_changes
      driver: l.driver
    inspect:
      - run: "ip link show dev {l.name}"
    say: >-
      {l.name} is enabled but has no carrier ({l.operstate}){used ? ", and routes still use it" : l.master == "" ? ",
      although it had one earlier" : ""}
    because: >-
      The NIC detects no link. The cause is the cable, the transceiver, the switch port, or the virtual machine's
      network. Traffic routed through {l.name} is lost unless another route takes over.
    harm: >-
      {used ? "connections through " + l.name + " are failing" : l.master != "" ? l.master + " has lost a link" : "no
      impact; no route uses " + l.name}
    relief: "{l.name} has a link again"
    short: "{l.name} has no carrier, which points to its cable, transceiver, switch port or virtual network."
    units:
      operstate: {label: State}
      master: {label: Member of}
      carrier_changes: {label: Carrier changes}
      driver: {label: Driver}
    by_hand:
      - say: Check when the link went down and what the driver logged
        run: "dmesg -T | grep -w {l.name} | tail"
      - say: Check the cable, transceiver and switch port, or the virtual machine's network
    looks_like:
      - A NIC without routes is reported at info severity if it has lost its link, and is ignored if it never had one.
      - An interface that is administratively down (`ip link set down`) is not reported.
    sources:
      - "https://docs.kernel.org/networking/operstates.html"
    explains:
      - no-route
      - dns-server-unreachable
      - retransmission-spike
      - syn-retransmits
      - peer-silent
      - connections-failing
      - path-link-down
      - path-no-carrier

  - id: bridge-mtu-mismatch
    title: Bridge MTU is larger than a port's MTU
    keywords: [MTU, bridge]
    each: links.links
    as: b
    let:
      ports: links.links.filter(p, p.master == b.name && p.admin_up)
      small: ports.filter(p, p.mtu < b.mtu)
    where: b.kind == "bridge" && b.admin_up
    # A bridge uses the smallest MTU of its ports by default, so a larger one was set manually.
    when: small.size() > 0
    severity: warning
    scope:
      bridge: b.name
    evidence:
      bridge_mtu: b.mtu
      smaller_ports: small.map(p, p.name + " " + string(p.mtu)).take(10)
      ports: ports.size()
    inspect:
      - run: "ip link show dev {b.name}"
      - run: "ip link show master {b.name}"
    say: >-
      bridge {b.name} has MTU {b.mtu}, but {small.size()} of its {ports.size()} ports {small.size() == 1 ? "has" :
      "have"} a smaller one ({small.map(p, p.name + " " + string(p.mtu)).take(3).join(", ")})
    because: >-
      A bridge silently drops frames that exceed the MTU of the outgoing port, and sends no ICMP error. Connections
      through those ports open normally, then hang on the first large packet.
    harm: large transfers through {b.name} may hang
    relief: "{b.name} and its ports have matching MTUs"
    short: "{b.name} has MTU {b.mtu}, but some of its ports have a smaller one, so large frames are dropped."
    units:
      bridge_mtu: {label: Bridge MTU, unit: bytes}
      smaller_ports: {label: Ports with a smaller MTU}
      ports: {label: Total ports}
    by_hand:
      - say: Lower the bridge's MTU to match the smallest port MTU
        run: "ip link set dev {b.name} mtu {small.filter(p, small.all(o, p.mtu <= o.mtu))[0].mtu}"
      - say: Use the same MTU on the other ports and the devices behind them, and add it to the network configuration
    looks_like:
      - Ports with a larger MTU than the bridge are not reported, because everything the bridge sends fits.
      - A tunnel needs a smaller MTU than its underlying NIC. The difference is not reported unless both are attached to the same bridge.
    sources:
      - "https://docs.kernel.org/networking/bridge.html"
    explains: [pmtu-black-hole]

  - id: overlay-mtu-too-large
    title: Tunnel MTU is too large for the underlay
    keywords: [MTU, VXLAN, overlay]
    each: links.links
    as: t
    let:
      host: netns.namespaces.filter(k, netns.namespaces[k].host)[0]
      table: routes.namespaces[host]
      # sysfs does not show the outer address. Calico and flannel name their IPv6 tunnels "v6".
      over_ipv6: t.kind != "" && (t.name.contains("-v6") || (table.default4.size() == 0 && table.default6.size() > 0))
      overhead: >-
        (t.kind == "wireguard" ? 60 : t.kind != "" ? 50 : t.name.startsWith("gre") ? 24 : 20) + (over_ipv6 ? 20 : 0)
      cards: links.links.filter(p, p.physical && p.admin_up)
      # A tunnel that is not bound to a NIC follows the default route, unless its MTU was sized for another NIC.
      below: >-
        t.carried_by != "" ? cards.filter(p, p.name == t.carried_by)
        : cards.exists(p, p.mtu == t.mtu + overhead) ? cards
        : cards.filter(p, (table.default4 + table.default6).exists(r, r.interface == p.name))
      carriers: 'below.size() > 0 ? below : cards'
    # Cilium leaves the MTU of its devices unchanged and sets the correct one on the pods' routes.
    where: >-
      (t.kind in ["vxlan", "geneve", "wireguard"] || t.name.matches("^(tunl|ipip|gre|sit)[0-9]")) && t.admin_up
      && carriers.size() > 0 && !t.name.startsWith("cilium_")
    when: carriers.all(p, t.mtu + overhead > p.mtu)
    severity: warning
    scope:
      interface: t.name
    evidence:
      mtu: t.mtu
      kind: t.kind
      overhead: overhead
      carriers: carriers.map(p, p.name + " " + string(p.mtu)).take(10)
    inspect:
      - run: "ip -d link show"
    say: >-
      {t.kind == "" ? "tunnel" : t.kind} {t.name} has MTU {t.mtu}, which leaves no room for {overhead} bytes of
      encapsulation on the underlying NIC
    because: >-
      After encapsulation, a full-size packet from {t.name} exceeds the NIC's MTU. It is either dropped or fragmented,
      and many networks drop fragments. Small packets get through, so connections open normally and then hang.
    harm: large transfers through {t.name} may hang
    relief: the MTU of {t.name} fits the underlay
    short: With {overhead} bytes of encapsulation, full-size packets from {t.name} exceed the MTU of the underlying NIC.
    units:
      mtu: {label: Tunnel MTU, unit: bytes}
      overhead: {label: Encapsulation overhead, unit: bytes}
      carriers: {label: NIC MTU}
      kind: {label: Type}
    by_hand:
      - say: 'Lower the tunnel''s MTU{over_ipv6 ? "" : ". Subtract another 20 bytes if it runs over IPv6"}'
        run: "ip link set dev {t.name} mtu {carriers.filter(p, carriers.all(o, p.mtu >= o.mtu))[0].mtu - overhead}"
      - say: Set the same MTU in the tunnel or CNI configuration, and on the pods that use the tunnel
    looks_like:
      - A tunnel over a NIC with jumbo frames is compared with that NIC's MTU, not with 1500.
      - A host without a NIC of its own, such as a container, is not checked because the underlay is not visible.
      - On a dual-stack host, the underlay is assumed to be IPv4 unless the tunnel's name contains "-v6".
    sources:
      - RFC 7348
    explains: [pmtu-black-hole, ip-fragments-lost, packets-too-large]

  - id: container-mtu-above-uplink
    title: Container MTU is larger than the uplink's
    keywords: [MTU, docker0]
    each: links.links
    as: b
    let:
      host: netns.namespaces.filter(k, netns.namespaces[k].host)[0]
      table: routes.namespaces[host]
      uplink: '(table.default4 + table.default6).size() > 0 ? (table.default4 + table.default6)[0].interface : ""'
      ports: links.links.filter(p, p.master == b.name && p.admin_up)
      large: ports.filter(p, p.mtu == b.mtu).size()
      # Container traffic leaves through the default route, or through an overlay to other nodes.
      narrow: >-
        links.links.filter(w, w.mtu < b.mtu && w.admin_up
        && (w.name == uplink || (w.kind in ["vxlan", "geneve"] && w.name in table.interfaces + table.interfaces6)))
      # A CNI plugin can set the MTU on the containers' routes instead.
      told: >-
        routes.namespaces.filter(k, k != host && routes.namespaces[k].default4.size() > 0)
      heeded: >-
        told.size() > 0 && told.all(k, routes.namespaces[k].default4[0].mtu > 0
        && narrow.all(w, routes.namespaces[k].default4[0].mtu <= w.mtu))
      pods: netns.namespaces.exists(k, netns.namespaces[k].pod != "")
    # A bridge with a NIC as a port is itself the uplink for everything behind it.
    where: >-
      b.kind == "bridge" && b.admin_up && b.name != uplink
      && !ports.exists(p, p.physical || p.kind in ["bond", "vlan"])
    when: narrow.size() > 0 && large > 0 && !heeded
    whole: false
    severity:
      warning: links.mss_clamped != true && (pods || narrow.exists(w, w.name == uplink))
      else: info
    scope:
      bridge: b.name
    evidence:
      mtu: b.mtu
      way_out: narrow.map(w, w.name + " " + string(w.mtu)).take(5)
      containers: large
      mss_clamped: 'links.mss_clamped == null ? "not checked" : links.mss_clamped == true ? "yes" : "no"'
    inspect:
      - run: "ip link show"
    say: >-
      containers on {b.name} use MTU {b.mtu}, but their traffic leaves through {narrow.map(w, w.name + " (MTU " +
      string(w.mtu) + ")").take(3).join(", ")}
    because: >-
      {links.mss_clamped == true ? "A firewall rule clamps the MSS, so TCP is not affected. Large UDP datagrams,
      including QUIC, can still be lost." : "The containers advertise an MSS based on MTU " + string(b.mtu) + ", so
      their peers send packets that are too large for the uplink. If the resulting ICMP errors are filtered, connections
      open normally and then hang during the TLS handshake or the first large download."}
    harm: >-
      {links.mss_clamped == true ? "large UDP datagrams on " + b.name + " can be lost" : "container connections on " +
      b.name + " can hang"}
    relief: the MTU of {b.name} fits the uplink
    short: "{b.name} has a larger MTU than the interface that its traffic leaves through."
    units:
      mtu: {label: Bridge MTU, unit: bytes}
      way_out: {label: Uplink MTU}
      containers: {label: Containers and VMs on the bridge}
      mss_clamped: {label: MSS clamping}
    by_hand:
      - say: >-
          {b.name == "docker0" ? "Set \"mtu\" in /etc/docker/daemon.json to the uplink's MTU, restart Docker, and
          recreate the containers" : b.name.startsWith("br-") ? "Recreate the Docker network with the uplink's MTU
          (--opt com.docker.network.driver.mtu)" : "Set the MTU in the CNI configuration to match the uplink, and
          recreate the pods"}
      - say: In the meantime, clamp the MSS. For IPv6, use ip6tables
        run: iptables -t mangle -A FORWARD -p tcp --tcp-flags SYN,RST SYN -j TCPMSS --clamp-mss-to-pmtu
    looks_like:
      - A bridge without containers, such as an unused docker0, is not reported.
      - A bridge with a NIC as a port is not reported, because it inherits the NIC's MTU.
      - "If an IPv4 or IPv6 firewall rule clamps the MSS, TCP works normally and the severity is info."
    sources:
      - "https://docs.docker.com/engine/network/drivers/bridge/"
      - RFC 2923
    explains: [pmtu-black-hole, packets-too-large]

  - id: pod-mtu-above-uplink
    title: Pod MTU is larger than the uplink's
    keywords: [MTU, CNI]
    let:
      host: netns.namespaces.filter(k, netns.namespaces[k].host)[0]
      table: routes.namespaces[host]
      uplink: '(table.default4 + table.default6).size() > 0 ? (table.default4 + table.default6)[0].interface : ""'
      ways: >-
        links.links.filter(w, w.admin_up && (w.name == uplink
        || ((w.kind in ["vxlan", "geneve"] || w.name == "tunl0") && w.name in table.interfaces + table.interfaces6)))
      # Recognizes the host-side interfaces of routed pods by the names that CNI plugins give them.
      large: >-
        links.links.filter(p, !p.physical && p.admin_up && p.master == ""
        && p.name.matches("^(cali|veth|lxc|azv|eni)[0-9a-f]") && ways.exists(w, w.mtu < p.mtu))
      told: routes.namespaces.filter(k, k != host && routes.namespaces[k].default4.size() > 0)
      heeded: >-
        told.size() > 0 && told.all(k, routes.namespaces[k].default4[0].mtu > 0
        && ways.all(w, routes.namespaces[k].default4[0].mtu <= w.mtu))
      narrow: ways.filter(w, w.mtu < large[0].mtu)
    when: large.size() > 0 && !heeded
    whole: false
    severity:
      warning: links.mss_clamped != true
      else: info
    evidence:
      pods: large.size()
      mtu: large[0].mtu
      way_out: narrow.map(w, w.name + " " + string(w.mtu)).take(5)
      mss_clamped: 'links.mss_clamped == null ? "not checked" : links.mss_clamped == true ? "yes" : "no"'
    inspect:
      - run: "ip link show"
    say: >-
      {large.size()} pods or containers use MTU {large[0].mtu}, but their traffic leaves through {narrow.map(w, w.name +
      " (MTU " + string(w.mtu) + ")").take(3).join(", ")}
    because: >-
      The pods advertise an MSS based on MTU {large[0].mtu}, so their peers send packets that are too large for a link
      on the path. If the resulting ICMP errors are filtered, connections open normally and then hang during the TLS
      handshake or the first large download.
    harm: "connections from {large.size()} pods may hang"
    relief: the pod MTU fits the uplink
    short: The pods have a larger MTU than the interface that their traffic leaves through.
    units:
      mtu: {label: Pod MTU, unit: bytes}
      way_out: {label: Uplink MTU}
      pods: {label: Pods and containers}
      mss_clamped: {label: MSS clamping}
    by_hand:
      - say: Set the MTU in the CNI configuration to match the uplink, and recreate the pods
      - say: In the meantime, clamp the MSS. For IPv6, use ip6tables
        run: iptables -t mangle -A FORWARD -p tcp --tcp-flags SYN,RST SYN -j TCPMSS --clamp-mss-to-pmtu
    looks_like:
      - >-
        Pods whose IPv4 default route has the correct MTU, as with Cilium, are not reported. netdiag does not check
        the MTU on IPv6 routes.
      - Pods on a bridge are reported as `container-mtu-above-uplink`.
    sources:
      - "https://docs.tigera.io/calico/latest/networking/configuring/mtu"
      - RFC 2923
    explains: [pmtu-black-hole, packets-too-large]

  - id: device-leaked
    title: Kernel cannot free a network device
    keywords: [unregister_netdevice, refcount]
    let:
      said: kernel_log.events.filter(e, e.kind == "device-held")
    when: said.exists(e, e.last_seconds_ago < 300.0)
    severity: warning
    evidence:
      devices: said.map(e, e.device + ", " + string(e.count) + " times").take(5)
      newest: said.map(e, e.text).take(1)
    inspect:
      - run: "dmesg -T | grep unregister_netdevice | tail"
    say: the kernel is waiting for {said.map(e, e.device).take(3).join(", ")} to become free (unregister_netdevice)
    because: >-
      The kernel still holds a reference to an interface that is being deleted, because of a kernel bug or a stuck
      packet. Until it is released, creating or deleting network namespaces can block, so containers hang when they
      start or stop.
    harm: containers may hang when they start or stop
    relief: containers can start and stop again
    short: >-
      The kernel cannot free {said.map(e, e.device).take(3).join(", ")}, which is left over from a deleted network
      namespace.
    units:
      devices: {label: Stuck devices}
      newest: {label: Kernel log}
    by_hand:
      - say: Only a reboot releases the interface, so first move the containers to other hosts
      - say: Reboot the host
        run: systemctl reboot
    looks_like:
      - "A single \"unregister_netdevice: waiting for\" message in the kernel log is harmless. The kernel repeats the message every 10 seconds while a device is stuck, and netdiag checks the last five minutes of the log."
    sources:
      - "https://github.com/moby/moby/issues/5618"

  - id: checksums-fail
    title: NIC checksum offload is faulty
    keywords: [hw csum failure, checksum, offload]
    let:
      said: kernel_log.events.filter(e, e.kind == "checksum")
    when: said.exists(e, e.last_seconds_ago < max(3600.0, host.log_seconds))
    age: said[0].last_seconds_ago
    severity: warning
    evidence:
      lines: said.map(e, e.count).sum()
      newest: said.map(e, e.text).take(1)
    inspect:
      - run: "dmesg -T | grep 'csum failure' | tail"
    say: 'the kernel logged "hw csum failure": a NIC computed wrong checksums for received packets'
    because: >-
      The checksum from the NIC or its driver did not match the one that the kernel computed, which often happens with
      tunnelled or padded packets. The kernel verifies these packets in software, which costs CPU time. Recent kernels
      log the message only once per boot.
    harm: no known impact; checksum errors cost extra CPU time
    relief: the NIC is computing correct checksums again
    short: A NIC or its driver is computing wrong checksums (hw csum failure).
    units:
      lines: {label: Log messages}
      newest: {label: Kernel log}
    by_hand:
      - say: Identify the NIC
        run: dmesg -T | grep -i 'csum failure' | tail
      - say: Disable its receive checksum offload, which costs some CPU time
        run: 'ethtool -K {said.filter(e, e.device != "")[0].device} rx off'
      - say: Update the firmware or the driver
    explains: [path-lost-in-transit]
    looks_like:
      - "Kernel log messages older than one hour are ignored."
    sources:
      - "https://docs.kernel.org/networking/checksum-offloads.html"
