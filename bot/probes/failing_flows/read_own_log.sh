# Defines read_own_log, which prints what a process that is failing its clients last logged about the reason.
# shellcheck disable=SC2016,SC2154 # a script for another shell; the shared functions set variables

# Prints a process's recent journal entries.
# Arguments: pid.
list_own_journal() {
  read_process_ids "$1" || return
  # The workers of a server share its name. Anybody can take that name, but nobody can choose _PID and _UID.
  senders=$(grep -lxFf "/proc/$1/comm" /proc/[0-9]*/comm | sed -n 's|^/proc/\([0-9]*\)/comm$|_PID=\1|p' | head -n 100)
  # a line for each request would crowd out the more serious messages
  for level in info notice; do
    # shellcheck disable=SC2086 # one word for each number
    timeout 1 journalctl -q -b -n 300 -p $level --since -1d "_PID=$1" $senders _UID=0 "_UID=$process_uid"
  done
}

# Prints the ends of the log files that a process writes.
# Arguments: pid.
list_own_files() {
  status=0
  read -r name <"/proc/$1/comm"
  case $name in
    '' | *[!A-Za-z0-9_.-]*) ;;
    *)
      read_process_file "$1" "$system_logs/$name.log" 200000
      status=$?
      ;;
  esac
  for descriptor in $(list_written_files "$1" 'log$' access); do
    [ "$status" != 137 ] || return 0 # a user who made one read run out of time could do so with each
    echo
    find_written_file "$1" "$descriptor" && read_process_file "$1" "$written_file" 200000
    status=$?
  done
}

# Prints the end of the log of a process's container.
# Arguments: pid.
list_container_log() {
  # Below a user's, service's or container's cgroup, a process can choose names, such as the id of another container.
  container=$(awk -F/ '{
    for (i = 2; i <= NF; i++) {
      if (match($i, /[0-9a-f]+([.]scope)?$/) && RLENGTH >= 64) {
        print substr($i, RSTART, 64)
        exit
      }
      if ($i ~ /^(user|lxc)|[.](service|scope)$/ &&
          $i !~ /^(containerd|docker|crio|kubelet|k3s|rke2)[a-z-]*[.]service$/) {
        next
      }
    }
  }' "/proc/$1/cgroup")
  [ -n "$container" ] || return 0
  read_log_file "$docker_logs/$container/$container-json.log" 200000 5000
  for link in "$system_logs"/containers/*-"$container".log; do
    file=$(readlink -f "$link")
    case $file in "$system_logs"/pods/*) read_log_file "$file" 200000 5000 ;; esac
  done
}

# Prints all logs of a process, as input for find_limits.awk.
# Arguments: pid.
list_own_log() {
  for name in syslog messages auth.log secure haproxy.log; do
    echo "shared $system_logs/$name"
    read_log_file "$system_logs/$name" 1000000 5000 | mark_lines 5000
  done
  [ ! -d /run/systemd/system ] || {
    echo 'log journal'
    list_own_journal "$1" | mark_lines 5000
  }
  echo "log pid:$1"
  {
    list_own_files "$1"
    echo
    list_container_log "$1"
  } | mark_lines 30000
}

# Prints "says PID MESSAGE" with a process's last relevant messages.
# Arguments: pid.
read_own_log() (
  case $1 in '' | *[!0-9]*) exit 0 ;; esac
  may_read logs || exit 0
  find_log_directories
  check_quoting
  list_own_log "$1" 2>/dev/null </dev/null | awk -v pid="$1" -v quoting="$quoting" "$FIND_LIMITS"
)
