with: {netns: "4026532414", key: net.ipv4.tcp_allowed_congestion_control, value: bbr}
facts:
  sysctl_keys: {namespaces: {"4026532414": {net.ipv4.tcp_allowed_congestion_control: cubic}}}
plan:
  risk: high
  other_sysctl: net.ipv4.tcp_allowed_congestion_control
card: |
  set tcp_allowed_congestion_control cubic → bbr in the shop namespace
  Sets net.ipv4.tcp_allowed_congestion_control to bbr.
  - Change: net.ipv4.tcp_allowed_congestion_control cubic -> bbr in shop (net:[4026532414])
  - Runs: nsenter -t 4711 -n sysctl -w net.ipv4.tcp_allowed_congestion_control=bbr
  - Risk: high
  - Impact: netdiag does not know the effect of bbr; see the kernel's documentation
  - Does not fix: netdiag verifies only the value, and a rollback restores only this key
  - To keep it: The value is lost when the shop namespace is replaced. Set net.ipv4.tcp_allowed_congestion_control=bbr wherever the shop namespace is created.
  - Result: tcp_allowed_congestion_control cubic → bbr in the shop namespace
  Undo: set tcp_allowed_congestion_control bbr → cubic in the shop namespace
  Sets net.ipv4.tcp_allowed_congestion_control to cubic.
  - Change: net.ipv4.tcp_allowed_congestion_control bbr -> cubic in shop (net:[4026532414])
  - Risk: high
  - Impact: netdiag does not know the effect of cubic; see the kernel's documentation
  - Result: tcp_allowed_congestion_control bbr → cubic in the shop namespace
