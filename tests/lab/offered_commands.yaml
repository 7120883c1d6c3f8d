# By fault: the commands that its diagnosis must offer, and what each must show. Both are regular expressions.
# Any other command that is offered must run, and must show something if its problem is still going on.
stuck-queue:
  show queue-1 qdiscs interface=eth1: "rate 8bit .*backlog [1-9]"
link-flaps:
  tail queue-1 kernel eth1: "^$|eth1"  # unlike the driver of a NIC, veth logs no carrier changes
stale-real-server:
  path lb-1 .*: web-2 is not listening
dead-real-server:
  path lb-1 .*: no ARP
tcp-memory-pressure:
  show mem-1 connections tcp .*: "Process: [0-9,]+ hoard"
tcp-memory-exhausted:
  show mem-1 connections tcp .*: "Process: [0-9,]+ hoard"
conntrack-full:
  show lab-1 conntrack: "Source: [0-9]+ from @NET@.238"
neighbour-overflow:
  show lab-1 neighbors: dev eth1 (FAILED|INCOMPLETE)
orphans:
  show lab-1 connections state=fin-wait-1,last-ack,closing: FIN-WAIT-1 .*client-2
udp-receive-errors:
  diagnose lab-1 progress: "(is not|has stopped) reading.*5353"
syn-flood:
  show lab-1 connections state=syn-recv: "Peer: [0-9]+ with 10[.]99[.]"
syn-queue-drops:
  show lab-1 connections state=syn-recv: "Peer: [0-9]+ with 10[.]99[.]"
retransmits:
  show lab-1 qdiscs interface=eth1: loss 20%
bond-degraded:
  show lab-1 interfaces master=bond1: b1 NO-CARRIER
softnet-drops:
  show lab-1 nics NET_RX: CPU0 100%
dead-resolver:
  show client-2 connections listening: ":22 sshd"
ephemeral-ports-gone:
  show client-2 connections peer=.*: "Port: [0-9,]+ outbound"
vrrp-tracked-flaps:
  tail gw-. keepalived: Entering (MASTER|BACKUP|FAULT) STATE
no-default-route:
  show client-2 routes: "@NET@.0/24 dev eth0"
strict-rp-filter:
  show web-3 sysctls rp_filter: vx0.rp_filter = 1
strict-rp-filter-everywhere:
  show web-3 sysctls rp_filter: all.rp_filter = 1

# The answer has the cause, and its steps are changes or need a shell.
clock-off: {}
mtu-black-hole: {}
long-fin-timeout: {}
time-wait-heavy: {}
time-wait-overflow: {}
tunnel-mtu: {}
# The commands depend on how many failovers have happened by then.
vrrp-stalls: {}
vrrp-starved: {}
vrrp-adverts-lost: {}
vrrp-split-brain: {}
# The commands depend on whether a connection fails during the sample.
duplicate-address: {}
