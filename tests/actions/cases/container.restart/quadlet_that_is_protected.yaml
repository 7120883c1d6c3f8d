with: {container: web}
facts:
  container_engine:
    engines: [{engine: podman}]
    containers:
      - {engine: podman, id: abababababababababababababababababababababababababababababababab, name: web, label: web, pid: 700}
  container_details:
    containers:
      - id: abababababababababababababababababababababababababababababababab
        name: web
        supervisors: [{unit: frr.service, role: monitor}]
refused: netdiag does not touch frr.service
