about: A server that was stopped while clients came.
recording: recordings/stopped.yaml
facts:
  left_open: {watched: false}
expect:
  status: critical
  findings:
  - {id: acceptor-stopped, summary: python3}
