about: A NIC lost its link once. A bridge's carrier follows its containers, and so does that of a new veth.
facts:
  links:
    links:
      - {name: eth0, index: 2, physical: true, carrier_changes: 3}
      - {name: docker0, index: 3, kind: bridge, carrier_changes: 40}
      - {name: cali1, index: 9, carrier_changes: 2}
  kernel_log: {}
previous_visit_seconds_ago: 900
previous_facts:
  links:
    links:
      - {name: eth0, index: 2, physical: true, carrier_changes: 1}
      - {name: docker0, index: 3, kind: bridge, carrier_changes: 10}
expect:
  status: warning
  findings:
    - {id: link-flaps, event: true, evidence: {count: 2}, scope: {interface: eth0}}
