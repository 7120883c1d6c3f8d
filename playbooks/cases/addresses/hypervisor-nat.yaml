about: VirtualBox gives every guest the same address, each on a NAT network of its own.
facts:
  units: {}
  netns: {}
  keepalived: {}
  identity:
    hostname: web-1
    boot_id: a
  addresses:
    gateway: 10.0.2.2
    gateway_mac: "52:54:00:12:35:02"
    uplink:
    - interface: eth0
      address: 10.0.2.15
      network: 10.0.2.0/24
others:
- host: web-2
  facts:
    addresses:
      gateway: 10.0.2.2
      gateway_mac: "52:54:00:12:35:02"
      uplink:
      - interface: eth0
        address: 10.0.2.15
        network: 10.0.2.0/24
    identity:
      hostname: web-2
      boot_id: b
expect:
  status: ok
