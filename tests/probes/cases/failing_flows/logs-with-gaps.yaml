about: A steady error has its period, every error is listed for the leads, and each gap is counted and named.
text: |
  read 1
  error /var/log/nginx/access.log 24 3 240 HTTP 502
  steady 241 gateway /var/log/nginx/access.log 24 HTTP 502
  unread truncated 300 /var/log/nginx/access.log
  unread skipped 40 /var/log/pods/a/0.log
  unread undated 1 /srv/out
  unread timeout 1 open-files
  logs searched
seen:
  netns:
    pinned: []
    namespaces:
      "1": {id: "1", host: true, pid: 1, start_time: 1, process: init, processes: 9, container: "", container_runtime: "", pod: "", unit: "", label: host}
facts:
  logged_errors.0.seconds: 241
  recent_errors.0.count: 24
  logs_timed_out: true
  logs_missed:
    - reading the open files of processes timed out
    - 40 logs were skipped, such as /var/log/pods/a/0.log
    - errors without a usable time were left out of /srv/out
  logs_truncated: [only the last 5 min of /var/log/nginx/access.log could be read]
