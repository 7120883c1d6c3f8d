# Prints the route of the SSH connection, and its client processes if they are local.

follow_way_in() { # the four words of the connection: where it leads, and the processes at its other end if that is here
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
