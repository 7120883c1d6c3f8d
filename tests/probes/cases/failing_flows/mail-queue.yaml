about: Postfix retries a dead mail exchanger; its internal relay and an application's public relay are down too
text: |
  read 1
  in 1
  look 100.00
  group unanswered 0 203.0.113.1 25 10.0.0.1 5 7.0 0.0 0 31
  group unanswered 0 10.0.0.25 25 10.0.0.1 4 7.0 0.0 0 31
  group unanswered 0 203.0.113.2 25 10.0.0.1 3 7.0 0.0 0 32
  /proc/31/stat:31 (smtp) S 0 0 0 0 -1 4194304 1513 0 0 0 4 2 0 0 20 0 16 0 1671108 1148604416 2832
  /proc/32/stat:32 (php-fpm) S 0 0 0 0 -1 4194304 1513 0 0 0 4 2 0 0 20 0 16 0 1671108 1148604416 2832
seen:
  netns:
    pinned: []
    namespaces:
      "1": {id: "1", host: true, pid: 1, start_time: 1, process: init, processes: 9, container: "", container_runtime: "", pod: "", unit: "", label: host}
facts:
  flows.0.to: 10.0.0.25
  flows.0.confirmed: true
  flows.1.to: 203.0.113.2
  flows.1.confirmed: true
  flows.2.to: 203.0.113.1
  flows.2.confirmed: false
