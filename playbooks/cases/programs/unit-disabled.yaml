about: Somebody has disabled a service that the inventory still expects, so no start is offered.
inventory: {programs: [nginx]}
facts:
  units: {}
  netns: {}
  programs: {running: [], switched_off: {nginx: disabled}}
expect:
  status: warning
  findings:
    - {id: program-missing, severity: warning, summary: "nginx is not running, and its unit is disabled", offers: []}
