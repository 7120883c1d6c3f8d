# Defines read_logs, which prints what the recently written logs say about limits and network errors.
# shellcheck disable=SC2154 # the shared functions set variables

# Prints a heading and the marked last lines of a log, or of a directory's logs.
# Arguments: mode, path.
print_log_lines() {
  log_mode=$1 log_entry=$2
  case $log_mode in
    d*)
      printf 'directory '
      print_name "$log_entry"
      run_as_owner "$log_entry" "$READ_DIRECTORY" "$recent" | mark_lines $((MAX_LOGS * (MAX_LINES + 2)))
      ;;
    *)
      printf 'log '
      print_name "$log_entry"
      { {
        read_log_file "$log_entry" "$MAX_LOG_BYTES" "$MAX_LINES"
        [ $? != "$DENIED" ] || echo unreadable >&3
      } |
        mark_lines "$MAX_LINES"; } 3>&1
      ;;
  esac
}

# Prints the last lines of one owner's logs, until $deadline. Its input is the sorted output of list_logs.
# Arguments: uid.
read_logs_of_owner() {
  # Logs that are being written right now have a limit of their own, so that older ones cannot crowd them out.
  current=$MAX_LOGS older=$MAX_OLDER_LOGS
  while read -r owner age mode _ escaped; do
    [ "$owner" -le "$1" ] || return 0
    [ "$owner" = "$1" ] || continue
    if [ "$age" = current ]; then left=$((current -= 1)); else left=$((older -= 1)); fi
    read_centiseconds
    [ "$left" -ge 0 ] && [ "$centiseconds" -lt "$deadline" ] || continue
    unescape_path "$escaped"
    print_log_lines "$mode" "$path" </dev/null
  done
}

# Filters marked log lines through find_limits.awk.
summarize_logs() {
  # The readers share one pipe, so each line is written on its own.
  awk -v now="$log_clock" -v quoting="$quoting" "$FIND_LIMITS" | while IFS= read -r row; do printf '%s\n' "$row"; done
}

# Prints the limits and network errors in all recent logs, and "out of time" if some may have been skipped.
read_logs() {
  may_read logs || return 0
  find_log_directories
  check_quoting
  log_clock=$(date '+%H:%M:%S %s')
  recent=-0.2
  find / -maxdepth 0 -mmin "$recent" >/dev/null 2>&1 || recent=-1 # busybox takes only whole minutes
  # Each owner has a reader of their own, so that nobody's files can crowd out or delay those of another.
  logs=$(list_logs | sort -n)
  owners=$(printf '%s\n' "$logs" | awk -v most="$MAX_LOG_OWNERS" '!seen[$1]++ && owners++ < most { print $1 }')
  read_centiseconds
  deadline=$((centiseconds + 100 * MAX_READING_SECONDS))
  for owner in $owners; do printf '%s\n' "$logs" | read_logs_of_owner "$owner" | summarize_logs & done
  if [ -d /run/systemd/system ]; then
    {
      echo 'log journal'
      timeout 2 journalctl -q -n "$MAX_LINES" --since "-${LOOK_BACK_MINUTES}min" |
        head -c 4194304 | mark_lines 2000
    } | summarize_logs
  fi
  wait
  read_centiseconds
  [ "$centiseconds" -lt "$deadline" ] || echo 'out of time'
}
