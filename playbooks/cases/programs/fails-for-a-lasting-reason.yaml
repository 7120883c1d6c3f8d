about: Its port is taken, so a restart would fail too.
inventory: {programs: [nginx]}
facts:
  units: {}
  netns: {}
  programs:
    running: []
    failures:
      nginx: {reason: 'logged "Address already in use", and that port is still in use', persists: true}
expect:
  status: critical
  findings: [{id: program-missing, offers: []}]
