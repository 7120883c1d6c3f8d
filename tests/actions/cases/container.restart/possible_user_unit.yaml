with: {container: web}
facts:
  container_engine:
    engines: [{engine: docker}]
    containers:
      - {engine: docker, id: abababababababababababababababababababababababababababababababab, name: web, label: web, pid: 700}
  container_details:
    containers:
      - id: abababababababababababababababababababababababababababababababab
        name: web
        supervisors: [{unit: shop.service, uid: 1000, role: possible}]
refused: user unit shop.service of uid 1000 may supervise web
