about: A shaper with packets waiting at both looks, which sends 36 packets a second between them.
recording: recordings/healthy.yaml
facts:
  tcp_ext: {}
expect:
  status: ok
  findings: [{id: traffic-shaped, severity: info, scope: {device: v0}}]
