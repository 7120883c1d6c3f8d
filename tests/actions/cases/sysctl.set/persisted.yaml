# The file is written once the change is confirmed: an unconfirmed one leaves nothing that outlives a reboot.
with: {netns: host, key: net.core.somaxconn, value: "8192", persist: true}
facts: {sysctl_boot: {systemd: true, writable: true}}
card: |
  raise somaxconn 4096 → 8192
  Allows a listen backlog of up to 8,192 connections.
  - Change: net.core.somaxconn 4096 -> 8192 on the host, also after a reboot (/etc/sysctl.d/zz-netdiag-net.core.somaxconn.conf)
  - Runs: sysctl -w net.core.somaxconn=8192
  - Runs: echo 'net.core.somaxconn = 8192' > /etc/sysctl.d/zz-netdiag-net.core.somaxconn.conf
  - Risk: low
  - Impact: no traffic is interrupted
  - Result: somaxconn 4096 → 8192
  Undo: lower somaxconn 8192 → 4096
  Caps the backlog of new listeners at 4,096.
  - Change: net.core.somaxconn 8192 -> 4096 on the host, and /etc/sysctl.d/zz-netdiag-net.core.somaxconn.conf is removed
  - Risk: medium
  - Impact: a burst of more than 4,096 connections overflows a new listener's queue
  - Result: somaxconn 8192 → 4096
plan:
  steps: [[sysctl, -w, net.core.somaxconn=8192]]
  lasting:
    - - sh
      - -c
      - '[ -e "$1" ] || printf ''%s\n'' "$2" >"$1"; [ "$(cat "$1")" = "$2" ]'
      - sh
      - /etc/sysctl.d/zz-netdiag-net.core.somaxconn.conf
      - net.core.somaxconn = 8192
  inverse:
    - [sysctl, -w, net.core.somaxconn=4096]
    - - sh
      - -c
      - '[ "$(cat "$1" 2>/dev/null)" != "$2" ] || rm -f "$1"'
      - sh
      - /etc/sysctl.d/zz-netdiag-net.core.somaxconn.conf
      - net.core.somaxconn = 8192
  lasts:
    - about: /etc/sysctl.d/zz-netdiag-net.core.somaxconn.conf
      argv:
        - sh
        - -c
        - if [ -e "$1" ]; then cat "$1"; else echo absent; fi
        - sh
        - /etc/sysctl.d/zz-netdiag-net.core.somaxconn.conf
      expect: net.core.somaxconn = 8192
      compare: equals
      if_mismatch: /etc/sysctl.d/zz-netdiag-net.core.somaxconn.conf has been changed
