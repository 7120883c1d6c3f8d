about: Debian 12's tuned, cut to the active profile and the one that it includes.
text: |
  drop-in /etc/sysctl.d/99-sysctl.conf
  target /etc/sysctl.conf
  lines 57
  drop-in /usr/lib/sysctl.d/50-pid-max.conf
  lines 13
  drop-in /usr/lib/sysctl.d/99-protect-links.conf
  lines 10
  drop-in /lib/sysctl.d/50-pid-max.conf
  lines 13
  drop-in /lib/sysctl.d/99-protect-links.conf
  lines 10
  conf /etc/sysctl.conf
  lines 57
  tuned
  tuned-active network-throughput
  tuned-line /usr/lib/tuned/network-throughput/tuned.conf:5:[main]
  tuned-line /usr/lib/tuned/network-throughput/tuned.conf:7:include=throughput-performance
  tuned-line /usr/lib/tuned/network-throughput/tuned.conf:9:[sysctl]
  tuned-line /usr/lib/tuned/network-throughput/tuned.conf:14:net.ipv4.tcp_rmem="4096 87380 16777216"
  tuned-line /usr/lib/tuned/network-throughput/tuned.conf:15:net.ipv4.tcp_wmem="4096 16384 16777216"
  tuned-line /usr/lib/tuned/throughput-performance/tuned.conf:5:[main]
  tuned-line /usr/lib/tuned/throughput-performance/tuned.conf:8:[variables]
  tuned-line /usr/lib/tuned/throughput-performance/tuned.conf:12:[cpu]
  tuned-line /usr/lib/tuned/throughput-performance/tuned.conf:18:[vm.thunderx]
  tuned-line /usr/lib/tuned/throughput-performance/tuned.conf:24:[disk]
  tuned-line /usr/lib/tuned/throughput-performance/tuned.conf:30:[sysctl]
  tuned-line /usr/lib/tuned/throughput-performance/tuned.conf:64:net.core.somaxconn=>2048
  tuned-line /usr/lib/tuned/throughput-performance/tuned.conf:67:[sysctl.thunderx]
  writable
  end
facts:
  tuned_reapplies: true
  tuned_profiles.0.path: /usr/lib/tuned/throughput-performance/tuned.conf
  tuned_profiles.0.assignments: [{line: 64, key: net/core/somaxconn, value: ">2048"}]
  tuned_profiles.1.assignments:
    - {line: 14, key: net/ipv4/tcp_rmem, value: 4096 87380 16777216}
    - {line: 15, key: net/ipv4/tcp_wmem, value: 4096 16384 16777216}
