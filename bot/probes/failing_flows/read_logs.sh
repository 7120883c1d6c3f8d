# Defines read_logs, which prints what the recently written logs say about limits and network errors.
# shellcheck disable=SC2154 # the shared functions set variables

# Root enters only its own directories. A directory of another user is a hit, and that user lists it.
find_logs() { # more tests and an action for each hit
  timeout "$MAX_LISTING_SECONDS" find "$system_logs" "$docker_logs" -maxdepth 4 \
    -type d \( -name audit -o -path "$docker_logs/*/*" \) -prune -o \
    \( -type d ! -user 0 -prune -o -type f \( -name '*log' -o -name messages \) -mmin "-$LOOK_BACK_MINUTES" \) "$@"
}
read_logs_of_owner() ( # uid
  export READ_FOUND_LOGS # as an argument, find would replace the braces in it
  # shellcheck disable=SC2016 # code for the other shell
  read='eval "$READ_FOUND_LOGS"'
  # Logs that are being written right now have a batch of their own, so that older ones cannot crowd them out.
  # busybox would not run a batch inside parentheses.
  find_logs -user "$1" \( -type d -o -mmin "$recent" \) -exec sh -c "$read" sh "$MAX_LOGS" "$recent" "$deadline" {} + \
    -o -type f \( -name '*log' -o -name messages \) -mmin "-$LOOK_BACK_MINUTES" -user "$1" \
    -exec sh -c "$read" sh "$MAX_OLDER_LOGS" "$recent" "$deadline" {} +
)
summarize_logs() {
  # The readers share one pipe, so each line is written on its own.
  awk -v now="$log_clock" -v quoting="$quoting" "$FIND_LIMITS" | while IFS= read -r row; do printf '%s\n' "$row"; done
}
read_logs() {
  may_read logs || return 0
  find_log_directories; check_quoting
  log_clock=$(date '+%H:%M:%S %s')
  recent=-0.2
  find / -maxdepth 0 -mmin "$recent" >/dev/null || recent=-1 # busybox takes only whole minutes
  # Each owner has a reader of their own, so that nobody's files can crowd out or delay those of another.
  owners=$(find_logs -exec stat -c %u {} + | sort -nu | head -n "$MAX_LOG_OWNERS")
  read_centiseconds
  deadline=$(( centiseconds + 100 * MAX_READING_SECONDS ))
  for owner in $owners; do read_logs_of_owner "$owner" | summarize_logs & done
  if [ -d /run/systemd/system ]; then
    { echo 'log journal'; timeout 2 journalctl -q -n "$MAX_LINES" --since "-${LOOK_BACK_MINUTES}min" |
      head -c 4194304 | mark_lines 2000; } | summarize_logs
  fi
  wait
} 2>/dev/null
