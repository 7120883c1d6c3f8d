# `recorded` has the errors in the logs that record.sh wrote with the real programs. The files are named by their keys.
recorded:
  apache-error: ["Connection refused ... failed (127.0.0.1:9)", "failed ... backend (127.0.0.1)"]
  caddy: ["dial tcp: connect: Connection refused (127.0.0.1:9)"]
  haproxy-rfc5424: ["HTTP 504, termination state sH"]
  haproxy-stdout: ["HTTP 504, termination state sH"]
  haproxy-syslog: ["HTTP 504, termination state sH"]
  haproxy-traditional-syslog: ["HTTP 504, termination state sH"]
  java: ["Connection refused"]
  logback: ["Connection refused"]
  mariadb: ["too many connections"]
  nginx-access: ["HTTP 502"]
  nginx-error: ["connect() failed: Connection refused: while connecting to upstream (127.0.0.1:9)"]
  postgresql: ["too many clients already"]
  prometheus: ["dial tcp: connect: Connection refused (127.0.0.1:9)"]
  redis: ["Connection refused"]
  tomcat: ["Connection refused"]

# Lines in the formats of other programs' documentation. Each was logged at 2026-01-02 03:00:00 UTC, and has one error:
# <ERROR> stands for "dial tcp 10.9.0.3:5432: connect: connection refused".
written:
  logrus JSON: '{"level":"error","msg":"<ERROR>","time":"2026-01-02T03:00:00Z"}'
  zerolog: '{"level":"error","error":"<ERROR>","time":"2026-01-02T04:00:00+01:00","message":"token refresh"}'
  another time in the message: '{"msg":"since 2025-06-01T10:00:00Z: <ERROR>","time":"2026-01-02T03:00:00Z"}'
  a duration named time: '{"time":0.25,"msg":"<ERROR>","@timestamp":"2026-01-02T03:00:00.000Z"}'
  pino: '{"level":50,"time":1767322800123,"err":{"type":"Error","message":"<ERROR>"},"msg":"query"}'
  zap in exponent form: '{"level":"error","ts":1.7673228001e+09,"msg":"query","error":"<ERROR>"}'
  an unknown key: '{"severity": "ERROR", "description": "<ERROR>", "timestamp": "2026-01-02 03:00:00,123"}'
  a long stack before the time: '{"msg":"<ERROR>","stack":"<LONG>","time":"2026-01-02T03:00:00Z"}'
  logfmt: 'time="2026-01-02T03:00:00Z" level=error msg="<ERROR>" path=/health'
  logfmt with the time last: 'level=error msg=query err="<ERROR>" ts=2026-01-01T22:00:00.1-05:00'
  Docker: '{"log":"<ERROR>\n","stream":"stderr","time":"2026-01-02T03:00:00.123456789Z"}'
  JSON in Docker: '{"log":"{\"msg\":\"<ERROR>\",\"time\":\"2020-01-01T00:00:00Z\"}\n","stream":"stderr","time":"2026-01-02T03:00:00.1Z"}'
  CRI: '2026-01-02T03:00:00.123456789Z stderr F <ERROR>'
  JSON in CRI: '2026-01-02T04:00:00.1+01:00 stdout F {"uri":"/health","error":"<ERROR>"}'
  klog: 'E0102 03:00:00.123456       1 main.go:12] "Query" err="<ERROR>"'
  syslog: 'Jan  2 03:00:00 web-1 shop[7]: <ERROR>'
  the journal on RHEL 7: '2026-01-02T03:00:00+0000 web-1 shop[7]: <ERROR>'
  MySQL 8: '2026-01-02T03:00:00.123456Z 8 [ERROR] [MY-010584] [Repl] <ERROR>'
  the time last: '<ERROR> [2026-01-02 03:00:00]'
  day first: '02.01.2026 03:00:00 <ERROR>'
  month first: '1/2/2026 3:00:00 AM <ERROR>'
  Unix time: '1767322800.123 <ERROR>'
  Windows line ends: "2026-01-02 03:00:00 <ERROR>\r"
