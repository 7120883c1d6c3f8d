# The old value stands in the precondition and in the inverse; the process that leads in is named for good.
with: {netns: "4026532414", key: net.core.somaxconn, value: "4096"}
card: |
  raise somaxconn 128 → 4096 in the shop namespace
  Allows a listen backlog of up to 4,096 connections.
  - Change: net.core.somaxconn 128 -> 4096 in shop (net:[4026532414])
  - Runs: nsenter -t 4711 -n sysctl -w net.core.somaxconn=4096
  - Risk: low
  - Impact: no traffic is interrupted
  - To keep it: The value is lost when the shop namespace is replaced. Set net.core.somaxconn=4096 wherever the shop namespace is created.
  - Result: somaxconn 128 → 4096 in the shop namespace
  Undo: lower somaxconn 4096 → 128 in the shop namespace
  Caps the backlog of new listeners at 128.
  - Change: net.core.somaxconn 4096 -> 128 in shop (net:[4026532414])
  - Risk: medium
  - Impact: a burst of more than 128 connections overflows a new listener's queue
  - Result: somaxconn 4096 → 128 in the shop namespace
plan:
  steps: [[nsenter, -t, "4711", -n, sysctl, -w, net.core.somaxconn=4096]]
  inverse: [[nsenter, -t, "4711", -n, sysctl, -w, net.core.somaxconn=128]]
  precondition:
    - [[readlink, /proc/4711/ns/net], equals, "net:[4026532414]"]
    - [[awk, '{ sub(/.*\) /, ""); print $20 }', /proc/4711/stat], equals, "987654"]
    - [[nsenter, -t, "4711", -n, sysctl, -n, net.core.somaxconn], equals, "128"]
  verify:
    - [[readlink, /proc/4711/ns/net], equals, "net:[4026532414]"]
    - [[awk, '{ sub(/.*\) /, ""); print $20 }', /proc/4711/stat], equals, "987654"]
    - [[nsenter, -t, "4711", -n, sysctl, -n, net.core.somaxconn], equals, "4096"]
