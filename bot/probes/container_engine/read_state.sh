# Prints the containers and networks of Docker and Podman. Each line begins with `docker`, `podman` or a user's uid.
#
# The engines are read in parallel, so several hung ones cost one wait. Names come from files, so a container keeps its
# name while its engine is hung.
# shellcheck disable=SC2154 # set by read_process_ids and find_dockerd

# Prints the wanted values of JSON files or of its input.
# Arguments: kind, paths, files.
pick_values() {
  kind=$1 paths=$2
  shift 2
  awk -v kind="$kind" -v wanted="$paths" "$PICK_VALUES" "$@"
}

# Copies its input with the engine before each line.
# Arguments: engine, maximum bytes.
mark_lines() { awk -v engine="$1" -v most="$2" "$MARK_LINES"; }

# Prints the state and fails if there is none.
# Arguments: kind, paths, command that prints a JSON list.
query_engine() {
  kind=$1 paths=$2
  shift 2
  { answer=$(timeout -s KILL "$WAIT_SECONDS" "$@"); } 2>/dev/null
  case $?:$answer in
    137:* | 124:*)
      echo 'state hung'
      return 1
      ;;
    *:\[*) printf %s "$answer" | pick_values "$kind" "$paths" ;;
    *)
      echo 'state unreadable'
      return 1
      ;;
  esac
}

# Prints the containers in Docker's data directory.
read_docker_containers() (
  find_docker_data
  cd "$docker_data/containers" || exit
  set -- */config.v2.json
  # A build host can have thousands of stopped containers.
  # shellcheck disable=SC2046 # the directories are named by ID
  [ $# -le "$MAX_CONTAINERS" ] || {
    echo partial
    set -- $(grep -ls '"Running":true' -- "$@" | head -n "$MAX_CONTAINERS")
  }
  files=
  for file in "$@"; do
    [ ! -f "$file" ] || [ ! -f "${file%/*}/hostconfig.json" ] || files="$files $file ${file%/*}/hostconfig.json"
  done
  # shellcheck disable=SC2086 # split into words on purpose
  [ -z "$files" ] || pick_values container "$CONTAINER_PATHS" $files || echo partial
)

# Prints the status of Docker's running containers that have a health check. A failure leaves the engine's state as it is.
read_docker_health() {
  if command -v curl >/dev/null; then
    set -- curl -q -s --noproxy '*' --unix-socket /run/docker.sock -G http://docker/containers/json \
      --data-urlencode 'filters={"health":["starting","healthy","unhealthy"]}'
  else
    set -- docker -H unix:///run/docker.sock ps --no-trunc --format '[{"Id":"{{.ID}}","Status":"{{.Status}}"}]' \
      -f health=starting -f health=healthy -f health=unhealthy
  fi
  query_engine health "$HEALTH_PATHS" "$@" | sed '/^state /d'
}

# Prints Docker's containers, settings, networks and state.
read_docker() {
  find_dockerd
  read_docker_containers 2>/dev/null || {
    echo 'state unreadable'
    return
  }
  config=$PACKAGE_CONFIG
  [ -z "$snap" ] || {
    echo snap
    config=$SNAP_CONFIG PATH=$PATH:/snap/bin
  }
  [ ! -f "$config" ] || pick_values settings "$SETTING_PATHS" "$config"
  # A connection to the socket would make systemd start the daemon.
  [ -n "$dockerd" ] || {
    echo 'state stopped'
    return
  }
  # shellcheck disable=SC2016 # this is code for another shell
  if command -v curl >/dev/null; then
    set -- curl -q -s --noproxy '*' --unix-socket /run/docker.sock http://docker/networks
  else
    set -- sh -c 'ids=$(timeout -s KILL "$1" $2 ls -q) && exec $2 inspect $ids' sh "$WAIT_SECONDS" \
      'docker -H unix:///run/docker.sock network'
  fi
  query_engine network "$NETWORK_PATHS" "$@" || return
  echo 'state ok'
  [ -z "$HEALTH_PATHS" ] || read_docker_health
}

# Prints the contents of a user's Podman storage.
# Arguments: uid, pid of a conmon, program that reads the database.
read_storage() {
  storage_uid=$1 conmon_pid=$2 database_reader=$3
  run_as "$storage_uid" "$UNUSED_GROUP" host "$READ_STORAGE" "$NAME_PATHS" "$CONTAINER_PATHS" "$NETWORK_PATHS" \
    "$database_reader" "$PICK_VALUES" <"/proc/$conmon_pid/cmdline" 6>&-
}

# Prints the containers, networks and state of root's Podman.
# Arguments: pid of a conmon.
read_podman() {
  names=$(read_storage 0 "$1" '')
  printf '%s\n' "$names"
  # shellcheck disable=SC2046 # split into words on purpose
  set -- $(printf '%s\n' "$names" | sed -n 's/^id \([0-9a-f]\{64\}\)$/\1/p' | tail -n "$MAX_CONTAINERS")
  [ $# -lt "$MAX_CONTAINERS" ] || echo partial
  query_engine container "$CONTAINER_PATHS" podman container inspect "$@" &&
    query_engine network "$NETWORK_PATHS" podman network ls --format json && echo 'state ok'
}

# Prints the containers, networks and state of a user's Podman.
# Arguments: uid, pid of a conmon.
read_rootless() {
  read_storage "$1" "$2" "$READ_DATABASE"
  [ $? != 137 ] || printf '\n%s\n' 'state hung'
}

# Succeeds if a conmon process belongs to Podman. Sets $process_uid.
# Anybody can name a process conmon. It counts only for the user whose process it is, and in that user's own slice.
# Arguments: pid.
is_podman_monitor() {
  has_own_ids "$1" && [ "/proc/$1/ns/pid" -ef /proc/self/ns/pid ] || return
  if [ "$process_uid" = 0 ]; then
    sees_host_files "$1" && ! grep -qsE 'crio|kubepods' "/proc/$1/cgroup"
  else
    grep -qsE "^[0-9]+:[^:]*:/user\.slice/user-$process_uid\.slice/" "/proc/$1/cgroup"
  fi
}

# Starts a background reader for each user who has a process in $conmons.
start_podman_readers() {
  owners=' ' users=0
  for file in $conmons; do
    pid=${file#/proc/}
    pid=${pid%/comm}
    read_process_ids "$pid" || continue
    case $owners in *" $process_uid "*) continue ;; esac
    is_podman_monitor "$pid" || continue
    owners="$owners$process_uid "
    if [ "$process_uid" = 0 ]; then
      read_podman "$pid" | mark_lines podman "$MAX_ROOT_BYTES" &
    elif [ $((users += 1)) -gt "$MAX_USERS" ]; then
      echo "$process_uid partial"
    else
      echo "user $process_uid $(timeout 1 id -nu "$process_uid" 2>/dev/null)" &
      read_rootless "$process_uid" "$pid" | mark_lines "$process_uid" "$MAX_USER_BYTES" &
    fi
  done
}

conmons= docker=
case $PLAN in *docker*) docker=yes ;; esac
case $PLAN in *podman*) conmons=$(grep -lsx conmon /proc/[0-9]*/comm) ;; esac
[ -n "$docker$conmons" ] || exit 0
read_process_ids self && [ "$process_euid" = 0 ] || {
  echo 'needs root'
  exit 0
}
may_read configuration && cd / || exit 0
[ -z "$docker" ] || read_docker | mark_lines docker "$MAX_ROOT_BYTES" &
start_podman_readers
wait
