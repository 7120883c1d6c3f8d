# Ends the probe unless the host allows private reads, and defines the functions that find a service's processes.
# shellcheck disable=SC2154 # set by read_process_ids

limits_have 'allow[[:space:]]+private-reads' || {
  echo off
  exit 0
}
echo on

# Prints the pids of the processes in a unit's cgroup. A user can give a cgroup of their own the same name, but not the
# same path.
# Arguments: unit.
list_unit_pids() {
  systemctl show -p MainPID -- "$1" | sed -n 's/^MainPID=\([1-9]\)/\1/p'
  unit_group=$(systemctl show -p ControlGroup -- "$1") || return
  unit_group=${unit_group#ControlGroup=}
  [ -n "$unit_group" ] || return 0
  set +f
  printf '%s\n' /proc/[0-9]*/cgroup | xargs grep -sHF -- "$unit_group" | UNIT_GROUP=$unit_group awk '
    BEGIN { FS = ":" }
    ($2 == 0 || $3 == "name=systemd") && index($4 "/", ENVIRON["UNIT_GROUP"] "/") == 1 { print substr($1, 7) + 0 }'
}

# Prints the pids of a container. The cgroup of a rootless one belongs to its user, so its name cannot be verified.
# Arguments: "container" or "rootless", its ID.
list_container_pids() {
  set +f
  for cgroup_file in $(printf '%s\n' /proc/[0-9]*/cgroup | xargs grep -slF "$2" | head -n "$MAX_CANDIDATES"); do
    [ "$1" = rootless ] || [ "$(awk -F/ "$FIND_CONTAINER_ID" "$cgroup_file" 2>/dev/null | head -n 1)" = "$2" ] || continue
    cgroup_file=${cgroup_file%/cgroup}
    echo "${cgroup_file#/proc/}"
  done
}

# Prints a pid or, for a worker, that of its main process.
# Arguments: pid.
find_main_pid() {
  while read_process_ids "$1" && read -r own_name <"/proc/$1/comm" && read -r parent_name <"/proc/$process_parent/comm" &&
    [ "$own_name" = "$parent_name" ]; do
    set -- "$process_parent"
  done 2>/dev/null
  echo "$1"
}

# Prints the pids that a target has.
# Arguments: the kind of the target, its name.
list_target_pids() {
  case $1 in
    unit) list_unit_pids "$2" ;;
    container | rootless) list_container_pids "$1" "$2" ;;
    proxied)
      set +f
      printf '%s\n' /proc/[0-9]*/environ | xargs grep -slaiE '(https?|all)_proxy=[[:graph:]]' | cut -d / -f 3
      ;;
    pid) find_main_pid "$2" ;;
    process)
      set +f
      printf '%s\n' /proc/[0-9]*/comm | xargs grep -slxF -- "$2" | cut -d / -f 3
      ;;
  esac
}

# Prints "PID UID" for the processes of a target, apart from workers. Root's come first, so that no user can crowd
# them out by taking their name.
# Arguments: the kind of the target, its name.
list_main_processes() {
  list_target_pids "$1" "$2" | sort -nu | while read -r candidate; do
    read_process_ids "$candidate" && read -r own_name <"/proc/$candidate/comm" || continue
    read -r parent_name <"/proc/$process_parent/comm" || parent_name=
    # Kernel threads and zombies have no working directory.
    [ "$own_name" = "$parent_name" ] || [ ! -e "/proc/$candidate/cwd" ] || echo "$candidate $process_uid"
  done 2>/dev/null | sort -n -k 2 -k 1 | awk -v most="$MAX_PROCESSES" '
    NR <= most { print }
    END {
      if (NR > most) print "more", NR - most
    }'
}

# Prints "process PID UID NAME", and sets $process_name.
# Arguments: pid, uid.
print_process() {
  process_name=$(tr -c ' -~\n' '?' 2>/dev/null <"/proc/$1/comm" | head -n 1)
  printf 'process %s %s %s\n' "$1" "$2" "$process_name"
}

# Prints the services that are part of a unit without a process, such as postgresql.service.
# Arguments: unit.
list_unit_parts() {
  [ "$(systemctl show -p MainPID -- "$1")" = MainPID=0 ] || return 0
  systemctl show -p ConsistsOf -- "$1" | cut -d = -f 2- | tr ' ' '\n' | grep -E '^[A-Za-z0-9:_.@-]+[.]service$'
}

# Prints "target KIND NAME" for each pair in $private_targets, and calls a function with that pair.
# Arguments: function.
for_each_target() {
  target_function=$1
  set -f
  # shellcheck disable=SC2086 # validated words
  set -- ${private_targets:-}
  while [ $# -ge 2 ]; do
    printf 'target %s %s\n' "$1" "$2"
    ("$target_function" "$1" "$2")
    for part in $([ "$1" != unit ] || list_unit_parts "$2"); do
      case " $private_targets " in *" $part "*) continue ;; esac
      printf 'target unit %s\n' "$part"
      ("$target_function" unit "$part")
    done
    shift 2
  done
}
