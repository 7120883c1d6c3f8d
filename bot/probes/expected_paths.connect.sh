
[ -n "${expected_paths:-}" ] || { echo unasked; exit 0; }
attempt() {@SCRIPT@}
find() { # a name is looked up once, as programs do it
  case $flow_to in *:*) return ;; *[!0-9.]*) ;; *) return ;; esac
  ! command -v getent >/dev/null || flow_to=$(getent ahosts "$flow_to" | awk '/STREAM/ { print $1; exit }')
}
printf '%s\n' "$expected_paths" | {
  while read -r path flow_to flow_port flow_protocol; do
    ( find; said=unresolved; [ -z "$flow_to" ] || said=$(attempt); printf 'path %s\n%s\n' "$path" "$said" ) &
    n=$(( ${n:-0} + 1 )); [ $(( n % at_once )) -gt 0 ] || wait
  done
  wait
}
