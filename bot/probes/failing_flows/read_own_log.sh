# Defines read_own_log, which prints what a process that is failing its clients last logged about the reason.
# shellcheck disable=SC2154 # the shared functions set variables

explained_pids=' '

# Prints "says PID MESSAGE" with a process's last relevant messages. Its logs are read once, however many ports it serves.
# Arguments: pid.
read_own_log() {
  case $1 in '' | *[!0-9]*) return 0 ;; esac
  case $explained_pids in *" $1 "*) return 0 ;; esac
  explained_pids="$explained_pids$1 "
  (
    prepare_logs || exit 0
    print_process_logs "$1" | awk -v pid="$1" -v now="$log_clock" -v quoting="$quoting" "$PARSE_ERRORS$LAST_MESSAGES"
  )
}
