text: |
  tcp 6 59 SYN_RECV
unknown: expected the result of a conntrack lookup
