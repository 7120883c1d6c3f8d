text: |
  error /var/log/haproxy.log 12 3 15 HTTP 504, termination state sH
  error journal 40 1 41 Cannot assign requested address
  unreadable /var/log/app/error.log
facts:
  errors.0: {log: journal, count: 40, seconds_ago: 1, first_seconds_ago: 41, message: Cannot assign requested address}
  errors.1.message: HTTP 504, termination state sH (timeout server expired before the response headers)
unseen: "error.log could not be read"
