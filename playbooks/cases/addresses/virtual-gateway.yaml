about: Two sites can have VRRP gateways with the same MAC address, so a conflict is not proven.
facts:
  units: {}
  netns: {}
  keepalived: {}
  identity:
    hostname: web-1
    boot_id: a
  addresses:
    gateway: 192.0.2.1
    gateway_mac: "00:00:5e:00:01:01"
    uplink:
    - interface: eth0
      address: 192.0.2.7
      network: 192.0.2.0/24
others:
- host: web-2
  facts:
    addresses:
      gateway: 192.0.2.1
      gateway_mac: "00:00:5e:00:01:01"
      uplink:
      - interface: eth0
        address: 192.0.2.7
        network: 192.0.2.0/24
    identity:
      hostname: web-2
      boot_id: b
expect:
  status: warning
  findings: [{id: duplicate-address, summary: may be on the same network}]
