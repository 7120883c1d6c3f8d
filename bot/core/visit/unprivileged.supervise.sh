# Runs the command in its arguments with limits on time, memory and output. It must be the leader of its own session.
#
# This shell keeps the caller's privileges, so the user that the command runs as cannot stop it. The command gets only
# the inner pipe: if it hangs in a file system of that user, it cannot keep the visit's output open.
# NUL bytes are replaced, because a shell would drop them after a filter has accepted the line.

# shellcheck disable=SC3045 # dash, bash and busybox have these limits
{
  ulimit -v "$MAX_KILOBYTES"
  ulimit -c 0
  ulimit -f 0
}
sleep "$MAX_SECONDS" >/dev/null &
timer=$!
exec 4>&1 5<&0
(
  status=$({ {
    "$@" <&5 3>&- 4>&- 5<&-
    echo $? >&3
  } | head -c "$MAX_BYTES" | tr '\000' '?' >&4; } 3>&1)
  kill "$timer"
  exit "$status"
) &
worker=$!
if wait "$timer"; then kill -KILL 0; fi
wait "$worker"
