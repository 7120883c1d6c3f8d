about: A resolver that loses thousands.
facts:
  units: {}
  netns:
    namespaces:
      '1':
        id: '1'
        label: host
        host: true
  sysctl_net:
    namespaces:
      '1':
        net.core.rmem_max: '212992'
  udp_sockets:
    seconds: 3.0
    sockets:
    - netns: '1'
      netns_label: host
      local: 0.0.0.0:53
      port: 53
      inode: 5
      drops: 1000
      drops_now: 9000
      rate: 3000.0
      pid: 9
      process: named
  tcp_ext:
    namespaces:
      '1':
        value:
          UdpRcvbufErrors: 909000
        delta:
          UdpRcvbufErrors: 9000
          Udp6RcvbufErrors: 0
          UdpMemErrors: 0
        rate:
          UdpRcvbufErrors: 3000.0
    seconds: 3.0
expect:
  status: critical
  findings:
  - id: udp-receive-drops
    severity: critical
    evidence:
      rmem_max: '212992'
    summary: 'named on UDP 0.0.0.0:53 in host: 3000.0 packets/s'
  - id: udp-receive-errors
    explained_by: udp-receive-drops
  measures: [{id: udp-errors-now, value: 3000}]
