with:
  netns: host
  tcpfin: 30
card: |
  set IPVS timeout tcpfin 120 → 30 s
  IPVS expires connections in FIN_WAIT after 30 seconds.
  - Change: IPVS timeouts (tcp tcpfin udp) 900 120 300 -> 900 30 300 on the host
  - Runs: ipvsadm --set 0 30 0
  - Risk: low
  - Impact: no open connection is interrupted
  - Does not fix: existing entries keep the old timeout until their next packet
  - To keep it: Run this at each boot: ipvsadm --set 900 30 300
  - Result: IPVS timeout tcpfin 120 → 30 s
  Undo: set IPVS timeout tcpfin 30 → 120 s
  IPVS expires connections in FIN_WAIT after 120 seconds.
  - Change: IPVS timeouts (tcp tcpfin udp) 900 30 300 -> 900 120 300 on the host
  - Risk: low
  - Impact: no connection is interrupted; IPVS needs a little more memory
  - Does not fix: connections whose entries have expired stay broken
  - Result: IPVS timeout tcpfin 30 → 120 s
plan:
  steps: [[ipvsadm, --set, '0', '30', '0']]
  inverse: [[ipvsadm, --set, '0', '120', '0']]
