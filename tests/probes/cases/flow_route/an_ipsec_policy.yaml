about: a gateway whose IPsec policy sends the connection to a peer behind NAT; the policy with a mark belongs to an interface
text: |
  forth 0 10.2.0.9 from 10.1.0.5 via 10.0.0.254 dev eth0 \    cache iif eth1
  link 2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP\    link/ether 0a:00:00:00:00:02 brd ff:ff:ff:ff:ff:ff
  neighbour 10.0.0.254 lladdr 0a:00:00:00:00:01 ref 1 used 5/5/1 probes 1 REACHABLE
  gateway FE00000A eth0
  policy src 0.0.0.0/0 dst 0.0.0.0/0 \	dir out priority 0 ptype main \	mark 0x7/0xffffffff \	tmpl src 10.0.0.1 dst 10.0.0.2\		proto esp reqid 0 mode tunnel\
  policy src 10.1.0.0/24 dst 10.2.0.0/24 proto tcp dport 22 \	dir out priority 1 ptype main \
  policy src 10.1.0.0/24 dst 10.2.0.0/24 \	dir out priority 5 ptype main \	tmpl src 10.0.0.1 dst 10.0.0.3\		proto esp reqid 0 mode tunnel\
  esp 10.0.0.2 0
  esp 10.0.0.3 4501
  asked 10.2.0.9 80 tcp 10.1.0.5 eth1 1 0 0
  name 10.2.0.9
facts:
  gateway: 10.0.0.254
  gateway_interface: eth0
  forth.outer: {name: IPsec, remote: 10.0.0.3, protocol: 17, port: 4501, by_policy: true}
