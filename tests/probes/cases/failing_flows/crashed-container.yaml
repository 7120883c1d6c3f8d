about: A container's log has errors and limits, and another container of its Compose project has crashed.
text: |
  read 1
  erring /var/lib/docker/containers/27cac5503836765cd10751d27ab4a6e17d7a80d4c948430a5a81513973f9b51e/27cac5503836765cd10751d27ab4a6e17d7a80d4c948430a5a81513973f9b51e-json.log 6 connect failed
  logged /var/lib/docker/containers/27cac5503836765cd10751d27ab4a6e17d7a80d4c948430a5a81513973f9b51e/27cac5503836765cd10751d27ab4a6e17d7a80d4c948430a5a81513973f9b51e-json.log 4 no more connections allowed
seen:
  netns:
    pinned: []
    namespaces:
      "1": {id: "1", host: true, pid: 1, start_time: 1, process: init, processes: 9, container: "", container_runtime: "", pod: "", unit: "", label: host}
  container_engine:
    containers:
      - {engine: docker, id: 27cac5503836765cd10751d27ab4a6e17d7a80d4c948430a5a81513973f9b51e, name: pool, label: pool, project: shop}
      - {engine: docker, id: 7bdc25d1694ef984782a16f6f1710c1c6bc83ba7a131b515baf532bea021d011, name: db, label: db, project: shop, state: stopped, exit_code: 137}
facts:
  logged_errors.0.container: pool
  logged_errors.0.crashed_peer: db
  logged_limits.0.container: pool
  logged_limits.0.crashed_peer: db
