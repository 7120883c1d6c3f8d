about: kube-proxy may be built into another program, and its metrics could not be fetched.
text: |
  now 1798200100
  mode iptables
facts: {stalled: null}
