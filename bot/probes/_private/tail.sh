# Prints the ends of the logs of each target.
# shellcheck disable=SC2154 # set by prepare_logs and find_own_unit

# Turns the output of the log readers into this probe's. Only one program's lines are taken from syslog.
# Arguments: the pid of that program, or nothing.
print_lines() { awk -v pid="${1:-}" "$PRINT_TAIL"; }

# Prints the rows of the files in which a service usually logs, even if it has stopped.
# Arguments: its name.
list_usual_logs() {
  case $1 in '' | [!A-Za-z0-9]* | *[!A-Za-z0-9_.@-]*) return 0 ;; esac
  # redis-server@cache logs to redis/redis-server-cache.log.
  stem=${1%.service}
  case $stem in *@*) stem=${stem%%@*}-${stem#*@} ;; esac
  print_file_row "$system_logs/$stem.log" 0
  case $stem in *-*) print_file_row "$system_logs/${stem%%-*}/$stem.log" 0 ;; esac
  resolved=$system_logs/$stem
  [ ! -L "$resolved" ] || resolve_trusted_link "$resolved" || resolved=$system_logs/$stem
  for usual in "$stem.log" "$stem-server.log" error.log error_log cache.log; do print_file_row "$resolved/$usual" 0; done
}

# Prints the rows of the logs that a process may open only to write a line, as Redis does.
# Arguments: pid, the kind of the target.
list_closed_logs() {
  read -r program <"/proc/$1/comm" || return 0
  if select_server "$program" && may_read configuration >/dev/null; then
    configured=$(run_as_server "$1" "$FIND_LOG" | head -n 1)
    case $configured in /*) print_process_file_row "$1" "$configured" 0 ;; esac
  elif [ "$2" != unit ] && [ "/proc/$1/root" -ef / ] && [ -z "$(list_open_logs 0 "/proc/$1/fd")" ]; then
    find_own_unit "$1"
    list_usual_logs "$program"
    list_usual_logs "$unit"
  fi
}

# Prints a unit's journal.
# Arguments: unit.
tail_journal() { ! has_journal || print_journal "$MAX_BYTES" --since=-30d "--unit=$1" | print_lines; }

# Prints the rows of the files that a server's first children have open. PostgreSQL has one that writes its log.
# Arguments: pid.
list_helper_logs() {
  read -r server_name <"/proc/$1/comm" || return 0
  # shellcheck disable=SC2013 # pids, on one line
  for child in $(cut -d ' ' -f "1-$MAX_HELPERS" "/proc/$1/task/$1/children"); do
    read -r child_name <"/proc/$child/comm" && [ "$child_name" = "$server_name" ] || continue
    list_open_logs 0 "/proc/$child/fd"
  done
}

# Prints the row of a Podman container's log, which the parent of its first process has open.
# Arguments: pid.
list_monitor_logs() {
  read_process_ids "$1" && read -r parent_name <"/proc/$process_parent/comm" && [ "$parent_name" = conmon ] || return 0
  list_open_logs 0 "/proc/$process_parent/fd"
}

# Prints the end of the kernel log. No user chooses a path here.
tail_kernel() {
  if messages=$(dmesg -T 2>/dev/null || dmesg 2>/dev/null); then
    echo 'log kernel'
    printf '%s\n' "$messages" | tail -n "$MAX_KERNEL_LINES" | cut -c "1-$MAX_LINE_LENGTH" | sed -n 's/^./| &/p'
  else
    echo 'unread unreadable 1 kernel'
  fi
}

# Prints the logs of one target.
# Arguments: its kind, its name.
tail_target() {
  [ "$1 $2" != 'defaults kernel' ] || {
    tail_kernel
    return
  }
  processes=$(list_main_processes "$1" "$2")
  printf '%s\n' "$processes" | while read -r main_pid main_uid; do
    case $main_pid in
      '') ;;
      more) echo "more $main_uid" ;;
      *) print_process "$main_pid" "$main_uid" ;;
    esac
  done
  pids=$(printf '%s\n' "$processes" | sed -n 's/^\([0-9][0-9]*\) .*/\1/p')
  case $1 in
    unit) tail_journal "$2" ;;
    container) ! has_journal || print_journal "$MAX_BYTES" --since=-30d "CONTAINER_ID_FULL=$2" _UID=0 | print_lines ;;
    rootless) ! has_journal || print_journal "$MAX_BYTES" --since=-30d "CONTAINER_ID_FULL=$2" | print_lines ;;
    *)
      for main_pid in $pids; do
        # Only the first journal is shown: the unit's for its main process, and for a helper its own lines, if any.
        ! find_own_unit "$main_pid" || tail_journal "$unit"
        print_shared_logs "$main_pid" | print_lines "$main_pid"
        [ -z "$unit" ] || tail_journal "$unit"
      done
      ;;
  esac
  {
    for main_pid in $pids; do
      list_process_logs "$main_pid"
      list_closed_logs "$main_pid" "$1"
      list_helper_logs "$main_pid"
      list_monitor_logs "$main_pid"
    done
    case $1 in
      unit | process) list_usual_logs "$2" ;;
      container)
        list_container_log "$2"
        print_file_row "/var/lib/containers/storage/overlay-containers/$2/userdata/ctr.log" 0
        ;;
    esac
  } 2>/dev/null | grep -vE "$KEY_FILES" | print_logs log "$MAX_BYTES" | print_lines
}

prepare_logs || exit 0
for_each_target tail_target
