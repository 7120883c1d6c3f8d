about: Cilium has replaced kube-proxy, whose rules were left behind.
text: |
  now 1798200100
  dataplane Cilium
  ports closed
  mode iptables
facts: {replaced_by: Cilium, mode: "", stalled: ""}
