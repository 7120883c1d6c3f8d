# Prints the last lines of one owner's logs. `find` runs it with the number of logs to read, the value of -mmin
# for a log that is being written, a deadline, and the hits.
# shellcheck disable=SC2154 # the shared functions set variables

left=$1 recent=$2 deadline=$3
shift 3
find_drop_tool || exit # each read would otherwise look for it again
for hit; do
  read_centiseconds
  [ $(( left -= 1 )) -ge 0 ] && [ "$centiseconds" -lt "$deadline" ] || exit 0
  if [ -d "$hit" ]; then
    printf 'directory '; print_name "$hit"
    run_as_owner "$hit" "$READ_DIRECTORY" "$recent" | mark_lines $(( MAX_LOGS * (MAX_LINES + 2) ))
  else
    printf 'log '; print_name "$hit"
    { { read_log_file "$hit" "$MAX_LOG_BYTES" "$MAX_LINES"; [ $? != "$DENIED" ] || echo unreadable >&3; } |
      mark_lines "$MAX_LINES"; } 3>&1
  fi
done
