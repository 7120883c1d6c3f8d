name: addresses
title: Duplicate IP addresses
description: Is another host using one of this host's IP addresses?
probes: [addresses, keepalived, identity]

findings:
  - id: duplicate-address
    title: Duplicate IPv4 address
    keywords: [IP conflict, ARP conflict, duplicate IP]
    each: addresses.uplink
    as: a
    across: [addresses, identity]
    match: addresses.uplink.map(a, a.address)
    same_moment: true  # an address can move between hosts while they are being read
    let:
      same_address: >-
        others.filter(o, has(o.addresses)
        && o.addresses.uplink.exists(b, b.address == a.address && b.network == a.network))
      nearby: >-
        same_address.filter(o, o.addresses.gateway_mac in [addresses.gateway_mac, ""]
        || addresses.gateway_mac == "")
      # The same machine can appear in the inventory under two names.
      holders: >-
        nearby.filter(o, has(o.identity)
        && (o.identity.boot_id != identity.boot_id || o.identity.hostname != identity.hostname)).map(o, o.host)
      # VirtualBox and QEMU give each guest its own NAT network, with the same gateway MAC address in all of them.
      private_network: addresses.gateway_mac.matches("^52:54:00:12:35:0[02]$|^52:55:0a:")
      # The MAC addresses of VRRP, HSRP and Azure gateways are the same on unrelated networks too.
      ambiguous_gateway: addresses.gateway_mac.matches("^$|^00:00:5e:00:01:|^00:00:0c:(07:ac|9f:f)|^12:34:56:78:9a:bc$")
      same_gateway: >-
        !ambiguous_gateway
        && nearby.exists(o, o.host in holders && o.addresses.gateway_mac == addresses.gateway_mac)
      neighbors: >-
        addresses.neighbours.filter(n, n != addresses.gateway
        && addresses.neighbours[n] != addresses.gateway_mac)
      same_neighbor: >-
        nearby.exists(o, o.host in holders
        && neighbors.exists(n, n in o.addresses.neighbours && addresses.neighbours[n] == o.addresses.neighbours[n]))
      same_network: same_gateway || same_neighbor
    # The vrrp playbook checks virtual addresses.
    where: '!keepalived.instances.exists(i, a.address in i.addresses)'
    when: holders.size() > 0 && !private_network
    whole: true
    severity: {critical: same_network, else: warning}
    scope:
      interface: a.interface
      address: a.address
    summary:
      - when: same_network
        text: "{a.address} ({a.interface}) is also configured on {holders}"
      - text: "{a.address} ({a.interface}) is also configured on {holders}, which may be on the same network"
    impact: connections to {a.address} may fail intermittently
    resolved: "{a.address} is on only one host again"
    cause:
      - when: same_network
        text: This host and {holders} are on the same network, and both have the address.
      - text: This host and {holders} both have the address.
    explanation: >-
      If two machines on one network answer ARP for the same address, their neighbors cache the most recent reply, so
      connections break whenever the cached MAC address changes. Common causes are a cloned machine, a static address
      inside the DHCP range, or an address that was moved without being removed from the old host.
    evidence:
      also_on: {value: holders, label: Also on}
      network: {value: a.network, label: Network}
      gateway: {value: addresses.gateway, label: Gateway}
      gateway_mac: {value: addresses.gateway_mac, label: Gateway MAC address}
    inspect:
      - run: "arping -D -c 3 -I {a.interface} {a.address}"
    manual_steps:
      - text: On both hosts, check how the address was assigned. "dynamic" means DHCP
        command: show interfaces address={a.address}
        run: "ip address show to {a.address}"
      - when: "!same_network"
        text: Check whether another machine answers for the address on this network
        run: "arping -D -c 3 -I {a.interface} {a.address}"
      - when: same_network
        text: >-
          Decide which host keeps the address, and give the other one a new address in its network configuration. Do not
          just delete it: an interface loses its routes, including the default route, with its last address
    explains: [path-address-conflict, path-duplicate-address]
    notes:
      - >-
        The same private address at two sites is not reported. netdiag tells the sites apart by the gateway's MAC
        address.
      - >-
        If that MAC address is unknown or a virtual one, and the hosts have no neighbor in common, this is only a
        warning.
      - >-
        netdiag only compares hosts that you diagnose together. `netdiag path` also finds a conflict with any other
        machine.
      - This check covers IPv4 only. `ipv6-duplicate-address` covers IPv6.
    sources:
      - ip addr, /proc/net/arp, /proc/net/route

  - id: duplicate-mac
    title: Duplicate MAC address
    keywords: [MAC conflict, cloned VM]
    across: [addresses, identity]
    match: '[addresses.mac]'
    let:
      same_mac: others.filter(o, has(o.addresses) && o.addresses.mac == addresses.mac)
      # The same MAC address on another network is harmless, so both hosts must see the same, unambiguous gateway.
      nearby: >-
        same_mac.filter(o, o.addresses.gateway == addresses.gateway
        && o.addresses.gateway_mac == addresses.gateway_mac)
      duplicates: >-
        nearby.filter(o, has(o.identity)
        && (o.identity.boot_id != identity.boot_id || o.identity.hostname != identity.hostname)).map(o, o.host)
      # As in duplicate-address. Calico and Google Cloud also derive MAC addresses from fixed values or IP addresses.
      fixed_gateway: addresses.gateway_mac.matches("^52:54:00:12:35:0[02]$|^52:55:0a:|^ee:ee:|^42:01:")
      ambiguous_gateway: >-
        fixed_gateway
        || addresses.gateway_mac.matches("^$|^00:00:5e:00:01:|^00:00:0c:(07:ac|9f:f)|^12:34:56:78:9a:bc$")
    when: addresses.mac.matches("[1-9a-f]") && !ambiguous_gateway && duplicates.size() > 0
    whole: true
    severity: warning
    scope: {mac: addresses.mac}
    summary: >-
      the uplink's MAC address {addresses.mac} is also on {duplicates}, behind the same gateway {addresses.gateway}
    impact: connections to this host may fail intermittently
    resolved: "{addresses.mac} is on only one host again"
    cause: This host and {duplicates} have the same MAC address.
    explanation: >-
      A switch sends frames to the port where it last saw their MAC address, so each host loses its traffic whenever the
      other one sends. Cloned VMs are the usual cause, including those whose bond or bridge derives its MAC address from
      a copied /etc/machine-id.
    evidence:
      also_on: {value: duplicates, label: Also on}
      gateway: {value: addresses.gateway, label: Gateway}
      gateway_mac: {value: addresses.gateway_mac, label: Gateway MAC address}
    inspect:
      - run: "ip -br link"
    manual_steps:
      - text: Give one of the hosts a new MAC address, in the hypervisor or in its network configuration
    notes:
      - Containers on an ipvlan network share the MAC address of their parent interface by design.
      - Hosts on separate networks are not reported. netdiag tells networks apart by the gateway's MAC address.
      - >-
        netdiag only compares hosts that you diagnose together. `netdiag path` can also find a machine outside the
        inventory.
    sources:
      - /sys/class/net/*/address, /proc/net/arp

  - id: ipv6-duplicate-address
    title: Duplicate IPv6 address
    keywords: [DAD, dadfailed]
    each: 'addresses.ipv6 ? addresses.failed : not_applicable("this host has no IPv6")'
    as: f
    when: 'true'
    severity: warning
    scope:
      netns: f.netns
      interface: f.interface
      address: f.address
    summary: "{f.address} ({f.interface}, {f.netns_label}) failed duplicate address detection"
    impact: "{f.address} is unusable on this host"
    resolved: "{f.address} is usable again"
    cause: Duplicate address detection (DAD) found another host with this address, so the kernel is not using it.
    explanation: >-
      Another host claimed the address during duplicate address detection (DAD), so the kernel is not using it and
      services on it are unreachable. A network loop that reflects the host's own probes has the same effect. The
      address stays unusable until it is removed and added again.
    evidence:
      namespace: {value: f.netns_label, label: Network namespace}
    inspect:
      - {run: "ip -6 address show dev {f.interface} dadfailed", netns: f.netns}
    manual_steps:
      - text: Find the other host's MAC address in the kernel log
        command: tail kernel duplicate
        run: dmesg -T | grep -i 'duplicate address'
      - text: Assign a different address to one of the two hosts
      - text: If this host keeps the address, remove it and add it again (ip address del, then ip address add)
    notes:
      - A "tentative" address is still being tested and is not reported.
    sources:
      - /proc/net/if_inet6 (flag 0x08), ip -6 addr show dadfailed
