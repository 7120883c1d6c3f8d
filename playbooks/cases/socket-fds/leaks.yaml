about: One process never closes what its peers closed, one holds sockets after a reset; a third is only busy.
params: {leak_age: 4s}
recording: recordings/leaks.yaml
expect:
  status: warning
  findings:
    - id: close-wait-leak
      severity: warning
      scope: {process: api}
      evidence: {close_wait: 150, sockets: 151, established: 0, processes_alike: 1, unit: api}
      summary: "api[8] in host has 150 of its 151 sockets in CLOSE_WAIT"
      offers:
        - {action: service.restart, with: {unit: api}, say: will build up again}
    - id: tcp-socket-leak
      severity: warning
      scope: {process: crawler}
      evidence: {detached: 180, sockets: 181, established: 0}
      summary: has 180 disconnected sockets, out of 181
      cause: ss and netstat do not show them
      offers: [{action: process.terminate, say: no supervisor that would restart the process}]
