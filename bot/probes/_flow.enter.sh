
[ -n "${flow_to:-}" ] || { echo unasked; exit 0; }
at() { if [ "$flow_pid" -gt 0 ]; then nsenter -t "$flow_pid" -n "$@"; else "$@"; fi; }
[ "$flow_pid" = 0 ] || at true 2>/dev/null || {
  echo "the network namespace cannot be entered: permission denied" >&2; exit 1
}
