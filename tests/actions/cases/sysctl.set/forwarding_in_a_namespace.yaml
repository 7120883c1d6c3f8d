with: {netns: "4026532414", key: net.ipv4.ip_forward, value: "1"}
card: |
  set ip_forward 0 → 1 in the shop namespace
  Enables IPv4 forwarding on every interface.
  - Change: net.ipv4.ip_forward 0 -> 1 in shop (net:[4026532414])
  - Runs: nsenter -t 4711 -n sysctl -w net.ipv4.ip_forward=1
  - Risk: high
  - Impact: the host will route packets between all of its networks, subject to its firewall
  - To keep it: The value is lost when the shop namespace is replaced. Set net.ipv4.ip_forward=1 wherever the shop namespace is created.
  - Result: ip_forward 0 → 1 in the shop namespace
  Undo: set ip_forward 1 → 0 in the shop namespace
  Disables IPv4 forwarding.
  - Change: net.ipv4.ip_forward 1 -> 0 in shop (net:[4026532414])
  - Risk: high
  - Impact: pods, containers and other clients that route through this host are cut off
  - Result: ip_forward 1 → 0 in the shop namespace
plan:
  steps: [[nsenter, -t, "4711", -n, sysctl, -w, net.ipv4.ip_forward=1]]
  inverse: [[nsenter, -t, "4711", -n, sysctl, -w, net.ipv4.ip_forward=0]]
  risk: high
