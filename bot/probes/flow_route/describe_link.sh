# Defines describe_link, which prints what lies behind the interface of a route.
# shellcheck disable=SC2154 # set by other parts of the program: link, neighbor, device, flow_pid

# Prints the word that follows a keyword.
# Arguments: keyword, text.
word_after() { printf '%s\n' "$2" | awk -v key="$1" '{
  for (i = 1; i < NF; i++) {
    if ($i == key) {
      print $(i + 1)
      exit
    }
  }
}'; }

# Prints an interface's details. The alias is left out, because it may contain anything.
# Arguments: interface.
show_link() {
  { in_namespace ip -d -o link show dev "$1" 2>/dev/null || in_namespace ip -o link show dev "$1"; } |
    sed -n '1 { s/\\    alias .*//; p; }'
}

# Prints the entry of the next hop.
# Arguments: arguments of `bridge fdb show`.
find_mac() {
  mac=$(word_after lladdr "$neighbor")
  [ -z "$mac" ] || in_namespace bridge fdb show "$@" | grep -m 1 "^$mac "
}

# Prints the VXLAN remote, bridge port or veth peer of $link.
describe_link() {
  case $link in
    *" vxlan "*) print_line "remote $(word_after dst "$(find_mac dev "$device")")" ;;
    *" bridge forward_delay "*)
      port=$(word_after dev "$(find_mac br "$device")")
      [ -z "$port" ] || print_line "port $(show_link "$port")"
      ;;
    *@if*" veth "*)
      # The ends are matched by their indexes, which anybody can choose in a user namespace of their own.
      [ "$flow_pid" != 0 ] && [ "/proc/$flow_pid/ns/user" -ef /proc/self/ns/user ] || return 0
      index=${link#*: }
      index=${index%%:*}
      index=${index##*@if}
      case $index in '' | *[!0-9]*) return 0 ;; esac
      other=$(ip -d -o link show | grep -m 1 "^$index: [^ ]*@if${link%%:*}: ") || return 0
      print_line "port $other"
      address=$(in_namespace ip -o addr show dev "$device" scope global | awk '{ sub(/\/.*/, "", $4); print $4; exit }')
      [ -z "$address" ] || print_line "routed $(word_after dev "$(ip -o route get "$address")")"
      ;;
  esac
}
