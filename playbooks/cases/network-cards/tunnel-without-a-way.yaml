about: No route leads to the other end of a VXLAN.
facts:
  units: {}
  netns:
    namespaces:
      '1': {id: '1', label: host, host: true}
  links:
    seconds: 3.0
    links:
    - name: eth0
      driver: ixgbe
      physical: true
      admin_up: true
      carrier: true
      operstate: up
      mtu: 1500
      speed: 10000
      duplex: full
      kind: ''
      master: ''
      delta: {rx_errors: 0, rx_packets: 300000, tx_packets: 200000, tx_dropped: 0, tx_fifo_errors: 0, rx_dropped: 0, rx_fifo_errors: 0,
        rx_frame_errors: 0, tx_errors: 0, tx_carrier_errors: 0, collisions: 0, rx_missed_errors: 0, rx_over_errors: 0, rx_crc_errors: 0,
        rx_length_errors: 0}
      value: {rx_errors: 0, rx_packets: 3000000, tx_packets: 2000000, tx_dropped: 0, tx_fifo_errors: 0, rx_dropped: 0, rx_fifo_errors: 0,
        rx_frame_errors: 0, tx_errors: 0, tx_carrier_errors: 0, collisions: 0, rx_missed_errors: 0, rx_over_errors: 0, rx_crc_errors: 0,
        rx_length_errors: 0}
      rate: {rx_bytes: 90000.0, tx_bytes: 90000.0}
    - name: vx0
      driver: ''
      physical: false
      admin_up: true
      carrier: true
      operstate: up
      mtu: 1500
      speed: null
      duplex: full
      kind: vxlan
      master: ''
      delta: {rx_errors: 0, rx_packets: 0, tx_packets: 0, tx_dropped: 0, tx_fifo_errors: 0, rx_dropped: 0, rx_fifo_errors: 0,
        rx_frame_errors: 0, tx_errors: 30, tx_carrier_errors: 30, collisions: 0, rx_missed_errors: 0, rx_over_errors: 0,
        rx_crc_errors: 0, rx_length_errors: 0}
      value: {rx_errors: 0, rx_packets: 0, tx_packets: 0, tx_dropped: 0, tx_fifo_errors: 0, rx_dropped: 0, rx_fifo_errors: 0,
        rx_frame_errors: 0, tx_errors: 300, tx_carrier_errors: 300, collisions: 0, rx_missed_errors: 0, rx_over_errors: 0,
        rx_crc_errors: 0, rx_length_errors: 0}
      rate: {rx_bytes: 90000.0, tx_bytes: 90000.0}
  nics:
    nics: {}
  kernel_tables:
    seconds: 3.0
    cpus:
    - {cpu: 0, processed: 50000, dropped: 0, squeezed: 0}
    - {cpu: 1, processed: 50000, dropped: 0, squeezed: 0}
  tcp_ext:
    seconds: 3.0
    namespaces:
      '1':
        delta: {UdpInCsumErrors: 0, InCsumErrors: 0, UdpInDatagrams: 3000, InSegs: 60000}
        value: {UdpInCsumErrors: 0, InCsumErrors: 0, UdpInDatagrams: 3000, InSegs: 60000}
  kernel_log:
    source: dmesg
    covers_seconds: 90000.0
    events: []
expect:
  status: warning
  findings:
  - id: packets-not-sent
    severity: warning
    scope: {interface: vx0}
    cause: "neighbor entry for the outer address"
