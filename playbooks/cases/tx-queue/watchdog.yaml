about: One card's watchdog rang in this visit, another's eight minutes ago; a third one's long ago is history.
facts:
  tcp_ext: {}
  units: {}
  netns: {namespaces: {"1": {id: "1", label: host, host: true}}}
  identity: {kernel: 4.19.25-coreos}
  kernel_log:
    events:
      - {kind: tx-timeout, device: eth1, last_seconds_ago: 480.0, text: "NETDEV WATCHDOG: eth1 (e1000e): transmit queue 0 timed out"}
      - {kind: tx-timeout, device: eth2, last_seconds_ago: 48000.0, text: "NETDEV WATCHDOG: eth2 (e1000e): transmit queue 0 timed out"}
  links:
    links:
      - {name: eth0, physical: true, driver: ena, tx_timeouts: 4, tx_timeouts_new: 1}
      - {name: eth1, physical: true, driver: e1000e, tx_timeouts: 1}
      - {name: eth2, physical: true, driver: e1000e, tx_timeouts: 1}
  sockstat: {}
  socket_fds: {}
  qdisc: {}
expect:
  status: critical
  findings:
    - {id: tx-timeout, severity: critical, scope: {device: eth0}, evidence: {timeouts_in_window: 1}}
    - {id: tx-timeout, severity: warning, scope: {device: eth1}, evidence: {said: "NETDEV WATCHDOG: eth1 (e1000e): transmit queue 0 timed out"}}
