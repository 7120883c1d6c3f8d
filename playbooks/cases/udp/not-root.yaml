about: Without root the packets that a socket loses are seen, and not whose socket it is.
root: false
facts:
  units: {}
  netns: {}
  sysctl_net: {}
  udp_sockets: {seconds: 3.0, sockets: [{netns: "1", netns_label: host, local: "0.0.0.0:514", port: 514, rate: 30.0, drops: 90}]}
  tcp_ext: {seconds: 3.0, namespaces: {"1": {value: {UdpRcvbufErrors: 90}, delta: {UdpRcvbufErrors: 90}, rate: {UdpRcvbufErrors: 30.0}}}}
expect:
  status: warning
  findings:
    - {id: udp-receive-drops, summary: a process on UDP}
    - {id: udp-receive-errors, explained_by: udp-receive-drops}
  measures: [{id: udp-errors-now, absent: true}]
