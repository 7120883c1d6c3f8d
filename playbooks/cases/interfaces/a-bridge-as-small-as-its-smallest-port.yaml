about: The kernel lowers the bridge's MTU to the tunnel's, but not that of a container's port.
facts:
  units: {}
  netns:
    namespaces:
      '1': {id: '1', label: host, host: true}
      '2': {id: '2', label: shop}
  links:
    seconds: 3.0
    links: [{name: eth0, mtu: 1500, physical: true, kind: '', master: '', admin_up: true, operstate: up, carrier: true,
        driver: ixgbe}, {name: br0, mtu: 1450, physical: false, kind: bridge, master: '', admin_up: true, operstate: up,
        carrier: true, driver: ''}, {name: vx0, mtu: 1450, physical: false, kind: vxlan, master: br0, admin_up: true,
        operstate: up, carrier: true, driver: ''}, {name: veth1, mtu: 1500, physical: false, kind: '', master: br0,
        admin_up: true, operstate: up, carrier: true, driver: ''}]
  routes:
    namespaces:
      '1': {default4: [{interface: eth0, gateway: 10.0.0.1, metric: 100}], default6: [], interfaces: [eth0]}
      '2': {default4: [{interface: eth0, gateway: 10.0.0.1, metric: 100}], default6: [], interfaces: [eth0]}
  kernel_log:
    source: dmesg
    covers_seconds: 90000.0
    events: []
expect: {status: ok, findings: [{id: bridge-mtu-mismatch, severity: info}]}
