# Tries each expected path, several at a time.

[ -n "${expected_paths:-}" ] || {
  echo unasked
  exit 0
}

# Replaces a name in $flow_to with its address, once for all attempts, as an application would.
resolve_name() {
  case $flow_to in
    *:*) return ;;
    *[!0-9.]*) ;;
    *) return ;;
  esac
  ! command -v getent >/dev/null || flow_to=$(getent ahosts "$flow_to" | awk '/STREAM/ { print $1; exit }')
}
# shellcheck disable=SC2086 # split into words on purpose
(
  set -f
  printf '%s %s %s %s\n' $expected_paths
) | {
  # shellcheck disable=SC2034 # read by other parts of the program: flow_port, flow_protocol
  while read -r path flow_to flow_port flow_protocol; do
    (
      resolve_name
      result=unresolved
      [ -z "$flow_to" ] ||
        result=$(attempt)
      printf 'path %s\n%s\n' "$path" "$result"
    ) &
    paths_started=$((${paths_started:-0} + 1))
    [ $((paths_started % AT_ONCE)) -gt 0 ] || wait
  done
  wait
}
