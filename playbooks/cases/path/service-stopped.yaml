about: The service that is configured for a closed port was stopped on purpose, so no start is offered.
facts:
  flow_route: {to: 10.0.3.2, port: 80, protocol: tcp, addresses: [10.0.3.2], source: 10.0.1.2, forth: {outcome: local}, back: null, defects: [{kind: unit-stopped, target: shop.service, actual: was stopped and is disabled}]}
  flow_seen: {}
  flow_filter: {}
  flow_attempts: {attempts: [{outcome: refused}]}
expect:
  status: critical
  findings:
    - {id: path-not-listening, summary: "is not listening on tcp port 80: shop.service was stopped and is disabled", offers: []}
