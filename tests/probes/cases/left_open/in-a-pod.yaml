about: a server in a pod has stopped accepting while a peer is not reading from it, and a service is leaking pipes
text: |
  watched
  stalled 2 tcp-listener 21479412 3 5.2 40 1 0 9 2 flags=,certain,sending *:8080
  service 21479412 4 8600 2 2 42958901
  stalled 1 unix-datagram 21479413 4 5.2 0 1 0 80 0 flags=,certain /dev/log
  table 2 3 1024 900 910 2 4.9
  descriptors 880 0 3 pipe 0 *
  table 1 4 1024 1024 1024 0 4.9
  descriptors 1000 0 4 anonymous 0 eventfd
  not-listed tcp 2
  /proc/3/stat:3 (shop) S 1 0 0 0 -1 4194304 0 0 0 0 3 2 4 1 20 0 1 0 1701144 0 0
  /proc/3/cgroup:0::/kubepods/pod11111111-2222-3333-4444-555555555555/abababababababababababababababababababababababababababababababab
  /proc/4/stat:4 (rsyslogd) S 1 0 0 0 -1 4194304 0 0 0 0 3 2 4 1 20 0 1 0 1701144 0 0
  /proc/4/cgroup:0::/system.slice/rsyslog.service
seen:
  netns:
    pinned: []
    namespaces: {}
    pod_containers: {abababababababababababababababababababababababababababababababab: [web/shop-7d9f, shop]}
facts:
  stalled.0.owner.restart: pod
  stalled.0.obstacle: peer
  stalled.0.owner.kind: pod
  stalled.1.owner.restart_unit: rsyslog.service
  tables.0.contents: 880 pipes
  tables.0.growth: 10
  tables.1.contents: 1000 eventfd descriptors
