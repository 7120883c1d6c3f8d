# Defines read_logs, which prints what the failing servers last logged, and the errors in all recent logs.
# shellcheck disable=SC2154 # the shared functions set variables

failing_servers=

# Adds a process that is failing its clients to $failing_servers, once for all its ports.
# Arguments: namespace, pid.
add_failing_server() {
  case $2 in '' | *[!0-9]*) return 0 ;; esac
  case "$failing_servers " in *":$2 "*) return 0 ;; esac
  failing_servers="$failing_servers $1:$2"
}

# Prints "says PID MESSAGE" with the last relevant messages of each failing server.
print_last_messages() {
  prepare_logs >/dev/null || return 0 # search_logs reports the reason
  syslog=$(list_syslog_files | print_and_search_logs syslog "$MAX_SYSLOG_BYTES")
  for server in $failing_servers; do
    pid=${server#*:}
    echo "in ${server%:*}"
    {
      printf '%s\n' "$syslog"
      print_process_journal "$pid" 2>/dev/null
      list_process_logs "$pid" 2>/dev/null | print_and_search_logs log "$MAX_LOG_BYTES"
    } | awk -v pid="$pid" -v now="$log_clock" -v quoting="$quoting" "$PARSE_ERRORS$LAST_MESSAGES"
  done
}

# Adds the search of a log by an earlier probe to $cached_searches.
# Arguments: the fields of its record.
add_cached_search() {
  cached_searches="$cached_searches$LINE_BREAK$*"
}

# Reads the logs. Those of the servers come first, because they are read further back.
read_logs() {
  cached_searches=
  [ -z "$failing_servers" ] || cache_searches print_last_messages
  for_each_record searched-log add_cached_search
  search_logs
}
