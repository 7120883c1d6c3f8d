with: {netns: "4026532414", key: net.ipv4.tcp_congestion_control, value: bbr}
facts:
  sysctl_keys: {namespaces: {"4026532414": {net.ipv4.tcp_congestion_control: cubic}}}
plan:
  risk: medium
  other_sysctl: net.ipv4.tcp_congestion_control
card: |
  set tcp_congestion_control cubic → bbr in the shop namespace
  New sockets use bbr.
  - Change: net.ipv4.tcp_congestion_control cubic -> bbr in shop (net:[4026532414])
  - Runs: nsenter -t 4711 -n sysctl -w net.ipv4.tcp_congestion_control=bbr
  - Risk: medium
  - Impact: bbr can change throughput, and the share of a congested link
  - Does not fix: open connections and listeners keep their algorithm
  - To keep it: The value is lost when the shop namespace is replaced. Set net.ipv4.tcp_congestion_control=bbr wherever the shop namespace is created.
  - Result: tcp_congestion_control cubic → bbr in the shop namespace
  Undo: set tcp_congestion_control bbr → cubic in the shop namespace
  New sockets use cubic.
  - Change: net.ipv4.tcp_congestion_control bbr -> cubic in shop (net:[4026532414])
  - Risk: medium
  - Impact: cubic can change throughput, and the share of a congested link
  - Does not fix: open connections and listeners keep their algorithm
  - Result: tcp_congestion_control bbr → cubic in the shop namespace
