about: Podman 5.4 with a container whose health check passes.
text: |
  podman container
  podman Id 30771944a7c98761c0e5f77a61a501b163e3a284da046977f72fa3754231e172
  podman State Running true
  podman State Health Status healthy
  podman Name shop
  podman state ok
facts:
  containers.0.health: healthy
