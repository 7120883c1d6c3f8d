# Prints the route of the SSH connection, and its client processes if they are local.

follow_way_in() { # the four fields of SSH_CONNECTION
  route=$(ip -o route get "${1%%%*}" from "${3%%%*}")
  printf 'way route %s\n' "$route"
  case $route in local\ *) ;; *) return ;; esac
  prepare_unprivileged
  # shellcheck disable=SC2154 # set by prepare_unprivileged
  pids=$($unprivileged ss -Htne state established "( sport = :$2 and dport = :$4 )" | add_holders |
    awk "$REMOVE_NAMES"'sub(/.* holders:/, "") { gsub(/,/, " ", $1); printf " %s", $1 }')
  [ -z "$pids" ] || awk -v pids="$pids" "$LIST_ANCESTORS"'function say(text) { print text } BEGIN { units_above(pids) }'
}
