about: Docker 26.1 is waiting to restart a container that has crashed.
text: |
  docker container
  docker State Running true
  docker State Paused false
  docker State Restarting true
  docker State OOMKilled false
  docker State Pid 0
  docker State ExitCode 3
  docker State FinishedAt 2027-01-04T11:52:23.629001511Z
  docker ID 6341de7be30fddd95553bfa1474edeb00c0e92ce7e9bfd3716b61b5e3c5bdd75
  docker Name /shop
  docker RestartCount 9
  docker HostConfig NetworkMode bridge
  docker HostConfig RestartPolicy Name always
  docker state ok
facts:
  containers.0.state: restarting
  containers.0.exit_code: 3
  containers.0.restarts: 9
