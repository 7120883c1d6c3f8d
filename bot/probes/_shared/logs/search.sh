# Defines search_logs, which prints the errors in all recent logs, and what it could not read.
# shellcheck disable=SC2034,SC2154,SC2086 # variables of the shared functions; rows are split into words on purpose

# Prints the rows of the recent logs that any process has open.
list_recent_open_logs() {
  set +f
  set -- /proc/[0-9]*/status
  set -f
  # shellcheck disable=SC2046 # the paths consist of fixed words and numbers
  set -- $(awk -v max_workers="$MAX_WORKERS" -v max_table="$MAX_DESCRIPTORS" "$SELECT_PROCESSES" "$@")
  [ "${1:-1}" = 0 ] || echo "unread unexamined ${1:-1} ${2:-/proc}"
  [ $# -le 2 ] || { shift 2 && list_open_logs $((${log_clock% *} - LOG_WINDOW_SECONDS)) "$@"; }
}

# Prints the rows of all recent logs.
list_recent_logs() {
  rows=$(list_directory_logs)
  printf '%s\n' "$rows"
  listed_directories=$system_logs$LINE_BREAK$pod_logs$LINE_BREAK$docker_logs
  # One file system that has stopped responding ends a whole listing. The logs beside it can still be found as open files.
  case $LINE_BREAK$rows in *"${LINE_BREAK}unread timeout "*) listed_directories= ;; esac
  list_recent_open_logs
}

# Searches the journal.
search_journal() {
  # Without --system, journalctl would not fail for a login that may read only its own entries.
  [ "$drop_tool" != none ] || set -- --system
  print_journal "$MAX_LOG_BYTES" --since="-${LOG_WINDOW_SECONDS}s" "$@" |
    awk -v now="$log_clock" -v quoting="$quoting" "$PARSE_ERRORS$SEARCH_ERRORS"
}

# Prints the rows of `search.awk`, and then "logs searched".
search_logs() (
  prepare_logs || exit 0
  if has_journal; then search_journal & fi
  plan=$(list_recent_logs | awk "$GROUP_BY_READER")
  IFS=$LINE_BREAK
  for row in $plan; do
    unset IFS
    case $row in
      # The readers run side by side, so that nobody's files can delay those of another.
      reader\ *)
        if enter_reader ${row#* }; then
          exec_reader log "$MAX_LOG_BYTES" ${row#* } |
            awk -v now="$log_clock" -v quoting="$quoting" "$PARSE_ERRORS$SEARCH_ERRORS"
        fi &
        ;;
      *) printf '%s\n' "$row" ;;
    esac
  done
  wait
  echo 'logs searched'
)
