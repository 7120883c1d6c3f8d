# Defines find_dockerd.
# shellcheck disable=SC2034,SC2154 # the caller reads the results; read_process_ids sets process_uid

# Sets $dockerd to its pid, which is empty if it is not running, and $snap if it is the snap's.
find_dockerd() {
  for file in /run/docker.pid /run/snap.docker/docker.pid /var/snap/docker/current/run/docker.pid; do
    [ -r $file ] || continue
    read -r dockerd <$file
    case $dockerd in '' | *[!0-9]*) continue ;; esac
    case $file in *snap*) snap=yes ;; *) snap= ;; esac
    read_process_ids "$dockerd" && [ "$process_uid" = 0 ] && read -r name <"/proc/$dockerd/comm" &&
      [ "$name" = dockerd ] && return
  done
  dockerd= snap=
  [ -d /var/lib/docker/containers ] || [ ! -d /run/snap.docker ] || snap=yes
  return 1
}
