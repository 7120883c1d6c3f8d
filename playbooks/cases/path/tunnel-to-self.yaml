about: Every node published the same address as its tunnel endpoint.
facts:
  flow_route: {to: 10.0.3.2, port: 80, protocol: tcp, addresses: [10.0.3.2], forth: {outcome: sent, next_hop: 10.0.3.0, interface: flannel.1, kind: vxlan, tunnel_port: 8472, tunnel_remote: 10.0.2.15}, back: null}
  flow_seen: {listeners: [{address: 0.0.0.0, limit: 128}]}
  flow_filter: {}
  flow_attempts: {attempts: [{outcome: silent}], compared: {tunnel_to_self: true}}
expect:
  status: critical
  findings: [{id: path-tunnel-to-self, summary: "10.0.2.15"}]
