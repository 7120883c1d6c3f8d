about: an idle and a busy server with waiting clients, a transfer at its window, and three slow readers
text: |
  read 2
  in 1
  look 100.00
  transfer peer 1 10.0.0.9 40000 10.0.0.1 80 1000000 65535 50.0 0 0
  transfer peer 1 10.0.0.8 40000 10.0.0.1 80 1000000 65535 50.0 1 0
  transfer peer 1 10.0.0.7 40000 10.0.0.1 80 1000000 65535 50.0 1 0
  transfer peer 1 10.0.0.6 40000 10.0.0.1 80 1000000 2048 69.9 1 0
  look 100.50
  transfer peer 1 10.0.0.9 40000 10.0.0.1 80 1400000 65535 50.0 0 7
  transfer peer 1 10.0.0.8 40000 10.0.0.1 80 1400000 32000 50.0 1 7
  transfer peer 1 10.0.0.7 40000 10.0.0.1 80 1325000 65535 50.0 1 7
  transfer peer 1 10.0.0.6 40000 10.0.0.1 80 1150000 2048 69.9 1 7
  acceptor 80 7
  acceptor 81 8
  group waiting 1 - 80 10.0.0.1 374 18.6 0.0 2000 0
  group waiting 1 - 81 10.0.0.1 4 3.5 0.0 1 0
  /proc/7/stat:7 (haproxy) S 0 0 0 0 -1 4194304 1513 0 0 0 4 2 0 0 20 0 16 0 1671108 1148604416 2832
  /proc/8/stat:8 (app) S 0 0 0 0 -1 4194304 1513 0 0 0 4 2 0 0 20 0 16 0 1671108 1148604416 2832
  /proc/7/stat:7 (haproxy) S 0 0 0 0 -1 4194304 1513 0 0 0 7 2 0 0 20 0 16 0 1671108 1148604416 2832
  /proc/8/stat:8 (app) S 0 0 0 0 -1 4194304 1513 0 0 0 8 2 0 0 20 0 16 0 1671108 1148604416 2832
  look 101.00
  transfer peer 1 10.0.0.9 40000 10.0.0.1 80 1800000 65535 50.0 0 7
  transfer peer 1 10.0.0.8 40000 10.0.0.1 80 1800000 65535 50.0 1 7
  transfer peer 1 10.0.0.7 40000 10.0.0.1 80 1650000 65535 50.0 1 7
  transfer peer 1 10.0.0.6 40000 10.0.0.1 80 1300000 2048 69.9 1 7
seen:
  netns:
    pinned: []
    namespaces:
      "1": {id: "1", host: true, pid: 1, start_time: 1, process: init, processes: 9, container: "", container_runtime: "", pod: "", unit: "", label: host}
      "2": {id: "2", host: false, pid: 20, start_time: 1, process: pause, processes: 2, container: "", container_runtime: "", pod: shop/web-0, unit: "", label: shop/web-0}
facts:
  listeners.0: {netns: "1", netns_label: host, port: 80, waiting: 374, seconds: 18.6, accepted: 2000, process: haproxy, pid: 7, workers: 1, idle: true, logged: "", deserted: false, at_limit: false, name: haproxy, limit_setting: the global or frontend maxconn}
  listeners.1.idle: false
  transfers: [{netns: "1", netns_label: host, peer: 10.0.0.9, port: 80, process: haproxy, limit: peer, window: 65535, rtt: 50.0, bytes_per_second: 800000.0, scaled: false, endpoint: "10.0.0.9:80"}]
