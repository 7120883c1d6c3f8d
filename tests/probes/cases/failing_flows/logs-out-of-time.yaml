about: A search that timed out keeps what it found.
text: |
  read 1
  logged /var/log/app.log 1 too many connections
  out of time
seen:
  netns:
    pinned: []
    namespaces:
      "1": {id: "1", host: true, pid: 1, start_time: 1, process: init, processes: 9, container: "", container_runtime: "", pod: "", unit: "", label: host}
facts:
  logged_limits.0.log: /var/log/app.log
  logs_not_read: ""
  logs_timed_out: true
