about: Calico's tunl0 has no remote, and sends to the gateway of the route
text: |
  forth 0 10.244.2.2 via 10.0.0.12 dev tunl0 src 10.244.1.0 uid 0 \    cache
  link 2: tunl0@NONE: <NOARP,UP,LOWER_UP> mtu 1480 qdisc noqueue state UNKNOWN\    link/ipip 0.0.0.0 brd 0.0.0.0 promiscuity 0 \    ipip any remote any local any ttl inherit nopmtudisc
  asked 10.244.2.2 80 tcp - - 1 0
  name 10.244.2.2
facts:
  forth.outer: {name: IPIP, remote: 10.0.0.12, protocol: 4, port: 0, by_policy: false}
