text: |
  now 1798200100
  ports closed
  mode iptables
facts: {stalled: it is not running}
