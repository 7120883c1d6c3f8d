# Prints the route of the SSH connection, and its client processes if they are local.

follow_way_in() { # the four fields of SSH_CONNECTION
  route=$(ip -o route get "${1%%%*}" from "${3%%%*}")
  printf 'way route %s\n' "$route"
  case $route in local\ *) ;; *) return ;; esac
  ends=$(ss -Htnp state established "( sport = :$2 and dport = :$4 )")
  pids=
  while :; do
    case $ends in *pid=*) ;; *) break ;; esac
    ends=${ends#*pid=}; pids="$pids ${ends%%[!0-9]*}"
  done
  [ -z "$pids" ] || awk -v pids="$pids" "$LIST_ANCESTORS"'function say(text) { print text } BEGIN { units_above(pids) }'
}
