about: Listeners of a host that were flooded some minutes ago.
recording: recordings/floods.yaml
facts:
  addresses: {}
expect:
  status: ok
  findings:
  - {id: listener-was-flooded, severity: info, scope: {port: '0.0.0.0:80'}}
  - {id: listener-was-flooded, scope: {port: '198.51.100.1:80'}}
