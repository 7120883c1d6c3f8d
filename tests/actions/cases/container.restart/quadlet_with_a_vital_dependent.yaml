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
        supervisors: [{unit: web.service, role: monitor, dependents: [ssh.service]}]
refused: systemd would also stop ssh.service
