# Runs a check with limits on time and output, and prints its output, then a line with its exit status or "timeout".
# It must be the leader of its own session, because it ends by killing everything that the check has left behind.

seconds=$1
shift

# Prints the last line, and kills the process group.
# Arguments: status.
end_session() {
  printf '\n%s\n' "$1"
  kill -KILL 0
}
{
  sleep "$seconds"
  end_session "timeout:$seconds"
} &
exec 5>&1
end_session "$({ {
  "$@" 3>&- 5>&-
  echo "$?" >&3
} | head -c "$MAX_OUTPUT" | tr '\000' '?' >&5; } 3>&1)"
