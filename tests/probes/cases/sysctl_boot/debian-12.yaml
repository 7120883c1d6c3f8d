about: systemd reads /etc/sysctl.conf through a symlink, and ufw has a file of its own.
text: |
  drop-in /etc/sysctl.d/99-sysctl.conf
  target /etc/sysctl.conf
  lines 61
  12:net.core.somaxconn = 128
  drop-in /usr/lib/sysctl.d/50-pid-max.conf
  lines 14
  drop-in /lib/sysctl.d/50-pid-max.conf
  lines 14
  conf /etc/sysctl.conf
  lines 61
  12:net.core.somaxconn = 128
  ufw /etc/ufw/sysctl.conf
  lines 35
  10:net/ipv4/ip_forward=1
  late nf_conntrack
  systemd
  writable
  end
facts:
  systemd: true
  drop_ins.0.path: /usr/lib/sysctl.d/50-pid-max.conf
  drop_ins.1.target: /etc/sysctl.conf
  drop_ins.1.assignments: [{line: 12, key: net/core/somaxconn, value: "128"}]
  ufw.assignments.0.key: net/ipv4/ip_forward
  late_modules: [nf_conntrack]
