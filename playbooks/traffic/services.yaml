# Servers that are gone, whether or not a client is trying to reach them.
findings:
  - id: service-down
    title: Service is down
    keywords: [dead service, lost listener]
    protocol: tcp
    each: failing_flows.stopped_services
    as: s
    when: s.ports.size() > 0
    severity: {critical: s.confirmed, else: info}
    scope: {netns: host_netns(), program: s.program, port: "s.ports[0]"}
    summary:
      - when: s.running
        text: "{s.unit} has started again, but nothing is listening on :{s.ports[0]}"
      - text: "{s.unit} {s.state}, and nothing is listening on :{s.ports[0]}"
    impact: "{s.unit} is down (:{s.ports[0]})"
    resolved: "{s.unit} is no longer reported as down"
    cause:
      - when: s.running
        text: "{s.unit} {s.state}."
      - when: s.failure.reason != ""
        text: "{s.unit} {s.state}. It {s.failure.reason}."
      - text: "{s.unit} {s.state}, although it is enabled."
    explanation: >-
      Earlier sweeps saw this service listening. It is enabled to start at boot, but it has no listener now, and no other
      service has taken over its ports.
    evidence:
      ports: {value: s.ports, label: Earlier ports}
      state: {value: s.state, label: State}
    inspect:
      - run: ss -ltnp sport = :{s.ports[0]}
    fixes:
      - when: s.confirmed && !s.running && !s.failure.persists
        steps:
          - service.restart: {unit: "{s.unit}"}
            notes: If someone stopped it on purpose, deny this change.
    manual_steps:
      - text: Check its state and last exit
        command: show services {s.unit}
        run: systemctl status {s.unit}
      - text: Look for errors in its log
        command: show logs
        run: journalctl -u {s.unit} -n 50
      - text: If it is retired, disable it
    notes:
      - A port counts once two consecutive visits have seen it, and the second was a sweep.
      - >-
        A service that has been down for less than two minutes, and was up in the previous visit, is reported at info
        severity, because it may be in a deploy. One that was restarted has ten minutes to open a port.
      - >-
        Disabled, transient and socket-activated units, containers, UDP servers and services that close a port while
        running are not reported. Use `expect` in the inventory for those.
    sources:
      - systemctl(1)
