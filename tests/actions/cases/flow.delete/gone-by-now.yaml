with: {service: "10.96.0.10:53", backend: "10.244.1.37:53"}
facts:
  tracked_flows: {size: 90, command: true, translated: []}
refused: no active conntrack entry for UDP maps 10.96.0.10:53 to 10.244.1.37:53
