with: {netns: "4026532414", key: net.ipv4.tcp_autocorking, value: "0"}
facts:
  sysctl_keys: {namespaces: {"4026532414": {net.ipv4.tcp_autocorking: "1"}}}
plan:
  risk: high
  other_sysctl: net.ipv4.tcp_autocorking
card: |
  lower tcp_autocorking 1 → 0 in the shop namespace
  Sets net.ipv4.tcp_autocorking to 0.
  - Change: net.ipv4.tcp_autocorking 1 -> 0 in shop (net:[4026532414])
  - Runs: nsenter -t 4711 -n sysctl -w net.ipv4.tcp_autocorking=0
  - Risk: high
  - Impact: netdiag does not know the effect of 0; see the kernel's documentation
  - Does not fix: netdiag verifies only the value, and a rollback restores only this key
  - To keep it: The value is lost when the shop namespace is replaced. Set net.ipv4.tcp_autocorking=0 wherever the shop namespace is created.
  - Result: tcp_autocorking 1 → 0 in the shop namespace
  Undo: raise tcp_autocorking 0 → 1 in the shop namespace
  Sets net.ipv4.tcp_autocorking to 1.
  - Change: net.ipv4.tcp_autocorking 0 -> 1 in shop (net:[4026532414])
  - Risk: high
  - Impact: netdiag does not know the effect of 1; see the kernel's documentation
  - Result: tcp_autocorking 0 → 1 in the shop namespace
