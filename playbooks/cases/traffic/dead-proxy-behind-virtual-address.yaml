about: HAProxy is down, and keepalived keeps the address. The finding is the same whichever client is seen.
facts:
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true, pid: 1}}}
  sysctl_net: {}
  failing_flows:
    flows:
      - {netns: "1", netns_label: host, kind: refused, direction: inbound, protocol: tcp, source: 203.0.113.7, to: 192.0.2.100,
         port: 80, connections: 2, confirmed: true, total: true, closed: true, virtual: true}
expect:
  status: warning
  findings: [{id: connections-failing, scope: {source: "", to: 192.0.2.100}, summary: keepalived still holds this virtual address}]
