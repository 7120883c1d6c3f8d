text: |
  vhost_net missing
  br_netfilter loaded
  tcp_bbr builtin
  sch_fq blocked
  8021q loadable
  bonding loadable
facts:
  states.vhost_net: missing
  states.8021q: loadable
