about: Neither tc nor the kernel's log nor sysfs could be read; nothing is called and nothing is excluded.
recording: recordings/stuck.yaml
facts:
  tcp_ext: {}
  qdisc: {unknown: "tc: not found"}
  links: {unknown: "/sys/class/net: not there"}
  sockstat: {unknown: timed out after 20 s}
expect:
  status: unknown
  undecided: [tx-queue-stuck, sockets-held-by-kernel, qdisc-drops, tx-timeout, driver-queue-stopped, traffic-shaped]
  unknown: [qdisc, links, sockstat]
