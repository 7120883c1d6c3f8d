about: Clients lost their network during a download. Their connections linger, and outnumber the working ones.
facts:
  units: {}
  netns: {namespaces: {'1': {id: '1', label: host, host: true}}}
  sysctl_net: {namespaces: {'1': {net.ipv4.tcp_mtu_probing: '0'}}}
  tcp_ext: {seconds: 4.0, namespaces: {'1': {value: {CurrEstab: 3}}}}
  tcp_retransmits:
    connections:
      - {netns: '1', netns_label: host, state: ESTAB, local: '10.0.0.2:80', peer: '203.0.113.9:40000',
          peer_address: 203.0.113.9, send_q: 40000, tries: 5, resent: 7, mss: 1448, pmtu: 1500, large_acknowledged: true}
      - {netns: '1', netns_label: host, state: ESTAB, local: '10.0.0.2:80', peer: '203.0.113.10:40000',
          peer_address: 203.0.113.10, send_q: 40000, tries: 5, sacked: 2, mss: 1448, pmtu: 1500, large_acknowledged: true}
    paths:
      - {netns: '1', netns_label: host, address: 203.0.113.9, size: 1500, answered: {small: false, large: false}}
      - {netns: '1', netns_label: host, address: 203.0.113.10, size: 1500, answered: {small: false, large: false}}
expect: {status: ok}
