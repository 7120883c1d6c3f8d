# By fault: the commands that its diagnosis must offer, and what each must show. Both are regular expressions.
# Any other command that is offered, such as one for an earlier fault of the same fleet, must run.
tcp-memory-pressure:
  show mem-1 connections tcp .*: "Process: [0-9,]+ hoard"
tcp-memory-exhausted:
  show mem-1 connections tcp .*: "Process: [0-9,]+ hoard"
conntrack-full:
  show lab-1 conntrack: "Source: [0-9]+ @NET@.238"
neighbour-overflow:
  show lab-1 neighbors: dev eth1 (FAILED|INCOMPLETE)
orphans:
  show lab-1 connections state=fin-wait-1,last-ack,closing: FIN-WAIT-1 .*client-2
udp-receive-errors:
  show lab-1 connections udp .*: ":5353 .*Recv-Q [1-9]"
syn-flood:
  show lab-1 connections state=syn-recv: "Peer: [0-9]+ 10[.]99[.]"
syn-queue-drops:
  show lab-1 connections state=syn-recv: "Peer: [0-9]+ 10[.]99[.]"
retransmits:
  show lab-1 connections tcp 'retransmissions!=0' not listening: "@BACK@.238:80 .*[1-9][0-9]* retransmission"
bond-degraded:
  show lab-1 interfaces master=bond1: b1 NO-CARRIER
dead-resolver:
  show client-2 connections listening: ":22 sshd"
ephemeral-ports-gone:
  show client-2 connections peer=.*: "Port: [0-9,]+ outbound"
vrrp-tracked-flaps:
  tail gw-. keepalived: Entering (MASTER|BACKUP|FAULT) STATE
no-default-route:
  show client-2 routes: "@NET@.0/24 dev eth0"
