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
        stores: [redis]
        persists: true
        supervisors: [{unit: web.service, role: monitor, dependents: [shop.service]}]
plan:
  inverse: []
card: |
  restart web
  It gets a new network namespace: sysctls set at runtime are reset, and its IP address may change. A config test is not possible, because the server runs in a container.
  - Change: restart Podman container web
  - Does: Runs `systemctl restart web.service`.
  - Runs: systemctl restart web.service
  - Risk: high
  - Impact: systemd also restarts shop.service; Redis loses all its data unless it saves it to a persistent volume; the unit may recreate container web; its connections are closed (configuration not tested)
  - Does not fix: a defect in the application, so the problem can return
  - Result: web restarted
  There is no undo.
