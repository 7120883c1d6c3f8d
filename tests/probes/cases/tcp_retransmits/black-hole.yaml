about: large segments to a peer are lost while small pings are answered; one connection attempt gets no answer; one host has no ping for IPv6
readings:
  - {uptime: 1.00, text: "4026531840 1 80\n4026532414 501 3\n\n"}
  - uptime: 4.00
    text: |
      4026531840 1 80
      4026532414 501 3

      row 4026532414 SYN-SENT 1 10.0.0.2:33000 10.0.0.8:80 1 0 524 1500
      row 4026532414 ESTAB 4000 10.0.0.2:40000 10.0.0.9:5432 5 6 1448 1500 1
      row 4026532414 ESTAB 4000 [2001:db8::2]:40002 [2001:db8::9]:5432 4 4 1428 1500
      more 4026532414 7
      echo 4026532414 10.0.0.9 84 0
      echo 4026532414 10.0.0.9 1500 1
      echo 4026532414 2001:db8::9 84 2
      echo 4026532414 2001:db8::9 1500 2
facts:
  more: 7
  connections.0: {netns: "4026532414", netns_label: "net:[4026532414]", state: ESTAB, local: "10.0.0.2:40000", peer: "10.0.0.9:5432", peer_address: 10.0.0.9, send_q: 4000, tries: 5, resent: 6, mss: 1448, pmtu: 1500, sacked: 1, large_acknowledged: false, peer_internal: true}
  connections.1.peer_address: "2001:db8::9"
  connections.2.state: SYN-SENT
  paths.0: {netns: "4026532414", netns_label: "net:[4026532414]", address: 10.0.0.9, size: 1500, answered: {small: true, large: false}}
  paths.1.answered: {}
