with: {netns: "4026532414", key: net.ipv4.ip_local_reserved_ports, value: "8080"}
facts:
  sysctl_keys: {namespaces: {"4026532414": {net.ipv4.ip_local_reserved_ports: ""}}}
plan:
  risk: high
card: |
  set ip_local_reserved_ports (empty) → 8080 in the shop namespace
  Sets net.ipv4.ip_local_reserved_ports to 8080.
  - Change: net.ipv4.ip_local_reserved_ports (empty) -> 8080 in shop (net:[4026532414])
  - Runs: nsenter -t 4711 -n sysctl -w net.ipv4.ip_local_reserved_ports=8080
  - Risk: high
  - Impact: netdiag does not know the effect of 8080; see the kernel's documentation
  - Does not fix: netdiag verifies only the value, and a rollback restores only this key
  - To keep it: The value is lost when the shop namespace is replaced. Set net.ipv4.ip_local_reserved_ports=8080 wherever the shop namespace is created.
  - Result: ip_local_reserved_ports (empty) → 8080 in the shop namespace
  Undo: set ip_local_reserved_ports 8080 → (empty) in the shop namespace
  Sets net.ipv4.ip_local_reserved_ports to (empty).
  - Change: net.ipv4.ip_local_reserved_ports 8080 -> (empty) in shop (net:[4026532414])
  - Risk: high
  - Impact: netdiag does not know the effect of an empty value; see the kernel's documentation
  - Result: ip_local_reserved_ports 8080 → (empty) in the shop namespace
