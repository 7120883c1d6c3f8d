about: The services could not be read, so nothing can be restarted (and a plan to end one is refused); the leaks are there all the same.
params: {leak_age: 4s}
recording: recordings/leaks.yaml
readings:
  units: []
expect:
  status: warning
  findings:
    - {id: close-wait-leak, evidence: {unit: ""}, offers: [{action: process.terminate}]}
    - {id: tcp-socket-leak, offers: [{action: process.terminate}]}
  unknown: [units]
