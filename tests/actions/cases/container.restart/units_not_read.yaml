with: {container: web}
facts:
  container_engine:
    engines: [{engine: docker}]
    containers:
      - {engine: docker, id: abababababababababababababababababababababababababababababababab, name: web, label: web, pid: 700}
without: {container_details: timed out after 20 s}
refused: timed out
