# Prints the events in keepalived's recent log, from its console, the journal or syslog.
# shellcheck disable=SC2154 # the shared functions set variables

# Filters log lines through reduce.awk.
# Arguments: kind of log, maximum number of lines.
reduce() {
  awk -v kind="$1" "$REDUCE" | tail -n "$2"
}

# Prints the recent journal entries, and fails if they cannot be read.
# Arguments: matches for journalctl.
read_journal() {
  journal_format=short-unix
  journalctl -q --no-pager -o short-unix -n 0 >/dev/null 2>&1 || journal_format=short-iso # RHEL 7
  print_journal 1000000 -o "$journal_format" --since=-35min "$@" | awk "$PRINT_LINES"
}

# Prints the last lines of the file in a row.
# Arguments: row.
read_file() {
  printf '%s\n' "$1" | print_and_search_logs log "$MAX_FILE_BYTES" | awk "$PRINT_LINES"
}

# Prints the last lines of one of the system's log files.
# Arguments: name.
read_system_log() {
  [ ! -e "$system_logs/$1" ] || read_file "$(print_file_row "$system_logs/$1" 0)"
}

# Prints $lines.
# Arguments: the pid that it belongs to or 0, its escaped name.
print_log() {
  printf -- '-- %s %s\n%s\n' "$1" "$(printf '%s\n' "$2" | awk "$PRINT_NAME")" "$lines"
  case $lines in *"timer expired"* | *"Entering "*) has_events=yes ;; esac
}

# Sets $console_row and $console_events for the first file that has a change of state. Without one, the events are empty.
# Arguments: rows, maximum number of lines.
find_console() {
  rows=$1
  while [ -n "$rows" ]; do
    console_row=${rows%%"$LINE_BREAK"*}
    rows=${rows#"$console_row"}
    rows=${rows#?}
    console_events=$(read_file "$console_row" | reduce own "$2")
    case $console_events in *STATE*) return ;; esac
    is_past_deadline && break
  done
  console_events=
}

# Prints the events in a process's own log file. Fails if the process writes its log to no file.
# Arguments: pid, maximum number of lines.
print_console() {
  rows=$(list_open_logs 0 "/proc/$1/fd" 2>/dev/null | head -n 4)
  [ -n "$rows" ] || return
  # keepalived's children inherit its files.
  open_files=$(printf '%s\n' "$rows" | while read -r _ owner _ _ _ _ path; do printf '%s\n' "$owner $path"; done)
  if [ "$open_files" != "${previous_files-}" ] || ! have_same_files "$1" "$previous_pid"; then
    find_console "$rows" "$2"
  fi
  previous_files=$open_files previous_pid=$1 lines=$console_events
  [ -n "$lines" ] && print_log "$1" "${console_row##* }"
}

# Prints the events in a process's journal, or fails if there are none.
# Arguments: pid of a process that does not run as root.
print_own_journal() {
  has_journal && read_process_ids "$1" && [ "$process_uid" != 0 ] || return
  lines=$(read_journal "_PID=$1" "_UID=$process_uid" | reduce own 300)
  [ -n "$lines" ] && print_log "$1" journal
}

# Prints keepalived's events in the journal or syslog.
print_shared_log() {
  # Any user can log under keepalived's name, but not with root's _UID.
  if has_journal && lines=$(read_journal _UID=0 _COMM=keepalived _COMM=keepalived_vrrp); then
    lines=$(printf '%s\n' "$lines" | reduce shared 2000)
    # any user can read their own journal, so an entry of pid 1 proves access to the system journal
    if [ -n "$lines" ] || [ -n "$(journalctl -q --no-pager -n 1 _PID=1)" ]; then
      print_log 0 journal
      return
    fi
  fi
  for name in keepalived.log messages syslog daemon.log; do
    [ -e "$system_logs/$name" ] || continue
    log_text=$(read_system_log "$name")
    [ "$name" != "$pause_log" ] || pause_log_text=$log_text
    lines=$({
      read_system_log "$name.1"
      printf '%s\n' "$log_text"
    } | reduce shared 2000)
    case $lines in
      *keepalived*STATE*)
        print_log 0 "/var/log/$name"
        return
        ;;
    esac
  done
}

# Prints the clock jumps and stalls that could explain an event.
print_pauses() {
  echo '-- others'
  if has_journal; then
    read_journal _SYSTEMD_UNIT=chrony.service _SYSTEMD_UNIT=chronyd.service + _TRANSPORT=kernel
  elif [ -n "$pause_log_text" ]; then
    printf '%s\n' "$pause_log_text"
  else
    read_system_log "$pause_log"
  fi | reduce others 50
}

# Sets $centiseconds to the uptime.
read_centiseconds() {
  read -r centiseconds _ </proc/uptime
  centiseconds=${centiseconds%.*}${centiseconds#*.}
}

# Succeeds once $deadline has passed.
is_past_deadline() {
  read_centiseconds
  [ "$centiseconds" -ge "$deadline" ]
}

# Prints the events of the processes in $PLAN.
print_events() {
  read_centiseconds
  deadline=$((centiseconds + 300)) has_events='' needs_shared_log='' others=''
  # Users and containers can start any number of processes with this name, so root's come first, the host's own at once.
  for pid in $PLAN; do
    read_process_ids "$pid" || continue
    if [ "$process_uid" = 0 ] && sees_host_files "$pid" && ! is_setuid "$pid"; then
      print_console "$pid" 2000 || needs_shared_log=yes
    elif [ "$process_uid" = 0 ] && ! is_setuid "$pid"; then
      others="$pid $others"
    else
      others="$others $pid"
    fi
  done
  left=$MAX_OTHER_PROCESSES
  for pid in $others; do
    if [ $((left -= 1)) -lt 0 ] || is_past_deadline; then
      needs_shared_log=yes
      break
    fi
    print_console "$pid" 300 || print_own_journal "$pid" || needs_shared_log=yes
  done
  [ -z "$needs_shared_log" ] || print_shared_log
  [ -z "$has_events" ] || print_pauses
}

prepare_logs || exit 0
echo "now $log_clock"
pause_log=messages pause_log_text=''
[ -e "$system_logs/messages" ] || pause_log=syslog
cache_searches print_events
has_room_for_records || exit 0
IFS=$LINE_BREAK
for cached_search in $cached_searches; do printf 'searched-log %s\n' "$cached_search" >&4; done
