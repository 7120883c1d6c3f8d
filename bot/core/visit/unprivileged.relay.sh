# Runs the command in its arguments for at most $SECONDS_LEFT, and passes on its output as it comes. It must be the
# leader of its own session.
#
# This is the supervisor for a script whose output so far is still of use after a timeout. It needs half as many processes
# as `unprivileged.supervise.sh`, but does not limit or filter the output, and has no exit status.

# shellcheck disable=SC3045 # dash, bash and busybox have these limits
{
  ulimit -v "$MAX_KILOBYTES"
  ulimit -c 0
  ulimit -f 0
}
sleep "$SECONDS_LEFT" >/dev/null &
timer=$!
# The command gets only the inner pipe: if it hangs in a user's file system, it cannot keep the visit's output open.
"$@" | {
  cat
  kill "$timer"
} &
if wait "$timer"; then
  printf '\ntimed out\n'
  kill -KILL 0
fi
