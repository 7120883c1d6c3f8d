about: The answer came at the second try.
facts:
  units: {}
  netns: {}
  resolver:
    configured: true
    servers: [{address: 10.0.0.53, asked: true, answered: true, state: answered, milliseconds: 1010, rcode: 0, tries: 2}]
    search: []
    options: []
expect:
  status: warning
  findings:
  - {id: dns-server-slow, summary: "DNS server 10.0.0.53 is losing or delaying queries", cause: "did not respond to the first query"}
  measures: [{id: dns-response-time, value: 1010, limit: 1000}]
