# Prints the running containers, the clients and monitors that are attached to them, data stores, and systemd's units.
# shellcheck disable=SC2016 # code for another shell

# Sets $parent, $terminal, $started and $cgroup; fails if the process has exited.
# Arguments: pid.
read_process() {
  stat='' cgroup=''
  while IFS= read -r line; do
    case $line in 0::/?* | *:name=systemd:*) cgroup=${line#*:*:} ;; esac
  done <"/proc/$1/cgroup"
  cgroup=${cgroup%%[!!-~]*}
  # The name may contain line breaks and brackets, so only what follows the last bracket is the kernel's.
  while IFS= read -r line; do stat=${line##*) }; done <"/proc/$1/stat"
  [ -n "$stat" ] || return
  # shellcheck disable=SC2086 # split into numbers on purpose
  set -- $stat
  parent=$2 terminal=$5 started=${20}
} 2>/dev/null

# Prints the pids of the processes with one of these names.
# Arguments: pattern.
find_processes() { grep -lsxE "$1" /proc/[0-9]*/comm | cut -d / -f 3; }

# Prints "yes" if a container's Redis saves its data to a disk, "no" if it does not, and nothing if that is unknown.
# Arguments: pid, directives.
read_persistence() {
  # Redis changes into the directory of its data.
  run_as_process "$1" '[ "$(stat -f -c %T .)" != tmpfs ] || echo no
    '"$READ_PERSISTENCE" "$(printf %s "$2" | tr ';?' '\n ')" | sed -nE '1{/^(yes|no)$/p;}'
}

# Prints each running container, and the monitor of those that Podman runs.
print_containers() {
  (eval "$READ_ENGINES") | awk "$REDUCE_CONTAINERS" | while read -r engine pid directives fields; do
    [ "$engine" != unread ] || echo unread
    [ -n "$pid" ] && read_process "$pid" || continue
    persists=
    # The user of a rootless engine can name any pid.
    case $engine:$directives in [0-9]* | *:-) ;; *) persists=$(read_persistence "$pid" "$directives") ;; esac
    printf '%s\n' "container engine=$engine pid=$pid parent=$parent started=$started persists=$persists $fields"
    monitor=$parent
    [ "$engine" = docker ] || ! read_process "$monitor" || printf '%s\n' "monitor pid=$monitor cgroup=$cgroup"
  done
}

# Prints the engines' clients, except those in a container or in somebody's terminal.
print_clients() {
  for pid in $(find_processes '(docker|podman)(-compose)?'); do
    [ "/proc/$pid/ns/pid" -ef /proc/self/ns/pid ] && read_process "$pid" || continue
    case $cgroup in *.service | *.service/* | *snap.docker*) ;; *) continue ;; esac
    case $terminal:$cgroup in [!0]*:/user.slice/*) continue ;; esac
    command=$(run_as_process "$pid" "$DESCRIBE_CLIENT") || command=verb=unread
    [ -z "$command" ] || [ ! -d "/proc/$pid" ] ||
      printf 'client pid=%s started=%s cgroup=%s %.2000s\n' "$pid" "$started" "$cgroup" "${command%%[!\ -~]*}"
  done
}

# Prints the servers that keep their data in memory.
# Arguments: software, pattern of its process name.
print_stores() {
  for pid in $(find_processes "$2"); do
    ! read_process "$pid" || printf '%s\n' "store pid=$pid software=$1 cgroup=$cgroup"
  done
}

# Copies the lines about units, with their manager as the first field.
# Arguments: a uid or "system".
mark_units() { sed -nE "s/^(unit|stop) /&manager=$1 /p"; }

# The records that $READ_ENGINES writes belong to `container_engine`.
exec 4>/dev/null
PLAN=$(eval "$FIND_ENGINES")
[ -n "$PLAN" ] && cd / || exit 0
processes=$(print_containers)
[ -n "$processes" ] || exit 0
print_stores memcached memcached
print_stores redis '(redis|valkey)-server'
processes=$(printf '%s\n' "$processes" && print_clients)
printf '%s\n' "$processes"
[ -d /run/systemd/system ] || exit 0
units=$(sh -c "$SHOW_UNITS" sh system) || exit
printf '%s\n' "$units" | mark_units system
for uid in $(printf '%s\n' "$processes" |
  sed -nE 's|^[a-z]+ pid=[0-9]+ (started=[0-9]+ )?cgroup=/user.slice/user-([0-9]+).slice/user@.*|\2|p' |
  sort -u | head -n "$MAX_USERS"); do
  units=$(run_as "$uid" "$UNUSED_GROUP" host "$SHOW_UNITS" "$uid" </dev/null 6>&-)
  printf "%.${MAX_USER_BYTES}s\n" "$units" | mark_units "$uid"
done
