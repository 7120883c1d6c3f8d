about: There are servers and nothing to ask them with.
readings:
  resolver:
  - text: 'conf

      nameserver 10.0.0.53

      ---

      no tool

      '
    uptime: 1.0
facts:
  units: {}
  netns: {}
expect: {status: unknown, unknown: [resolver], undecided: [dns-server-silent, dns-server-unreachable, dns-server-failing,
    dns-server-slow, dns-configuration, dns-cache-only, dns-forwarder-silent, dns-client-refused],
    measures: [{id: dns-response-time, absent: true}]}
