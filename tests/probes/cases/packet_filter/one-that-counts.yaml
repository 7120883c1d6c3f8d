about: >-
  a rule of an own chain, a policy, one of a network policy, and two of nftables, of which one has no counter
text: "lost 1222 0\ntool iptables\ntool ip6tables\ntool nft\nseconds 1.55\nanswers\n\
  deny\t12\tiptables\tfilter\tFORWARD\t forward\tpolicy DROP\n\
  deny\t674\tiptables\tfilter\town\t forward input forward\t-A own -i cni0 -j REJECT --reject-with icmp-port-unreachable\n\
  deny\t3\tiptables\tfilter\tcali-fw-cali1234\t forward\t-A cali-fw-cali1234 -j DROP\n\
  deny\t-\tnft\tinet firewalld\tfilter_FORWARD\t forward\treject with icmpx admin-prohibited\n\
  deny\t5\tnft\tinet own\tin\t input\ttcp dport 25 drop\n\
  1: lo    inet 127.0.0.1/8 scope host lo\\       valid_lft forever preferred_lft forever\n\
  2: eth0    inet 192.0.2.10/24 scope global eth0\\       valid_lft forever preferred_lft forever\n"
facts:
  looked: true
  lost: 1222
  seconds: 1.55
  accepts_answers: true
  addresses: [192.0.2.10]
  denials.0: {tool: iptables, table: filter, chain: own, hooks: [forward, input], rule: -A own -i cni0 -j REJECT --reject-with icmp-port-unreachable, packets: 674, rejects: true, network_policy: false, owner: "", service: "", client: "", family: ipv4, neighbor_discovery: false, ports: [], surge: false, unfamiliar: false}
  denials.1.rule: policy DROP
  denials.2: {tool: nft, table: inet own, chain: in, hooks: [input], rule: tcp dport 25 drop, packets: 5, rejects: false, network_policy: false, owner: "", service: "", client: "", family: "", neighbor_discovery: false, ports: [25], surge: false, unfamiliar: false}
  denials.3.network_policy: true
  denials.4.packets: null
