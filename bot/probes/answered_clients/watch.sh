# Prints the connections that a listener answers and that end while it watches, in the namespace of $flow_pid.
# shellcheck disable=SC2086,SC2154 # fixed words and a number; set by prepare_unprivileged

[ -n "${flow_pid:-}" ] || {
  echo unasked
  exit 0
}
enter=
[ "$flow_pid" = 0 ] || enter="nsenter -t $flow_pid -n"
prepare_unprivileged
{
  $enter ss -tn state listening
  echo events
  # ss runs until it is killed, and would lose what it has buffered.
  timeout "$WATCH_SECONDS" $enter $unprivileged stdbuf -oL ss -tniE
} | awk "$PICK_ANSWERED"
