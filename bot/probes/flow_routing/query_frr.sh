# Prints FRR's sessions, its own route to an address, and the neighbors to which it announces that route.

address=$2
exec 3>&1

# Prints FRR's response. A failure is reported on descriptor 3, because an empty answer would look like a missing
# session or route.
# Arguments: command.
query() {
  timeout "$QUERY_SECONDS" vtysh -u -c "$1" || echo "failed $daemon" >&3
}
case $address in *:*) family=ipv6 ;; *) family=ipv4 ;; esac

daemons=$(timeout "$QUERY_SECONDS" vtysh -c 'show daemons') || exit
case "$daemons " in
  *" bgpd "*)
    daemon=bgpd
    echo "running bgpd"
    query 'show bgp neighbors' | awk -v most="$MAX_SESSIONS" '
    # Prints the session that has been read, and resets its fields.
    function print_session() {
      if (neighbor != "" && count++ < most) {
        print "session bgpd BGP", neighbor, is_disabled ? "Disabled" : state " " error
        print "as", neighbor, local_as, peer_as
      }
      neighbor = error = is_disabled = ""
    }
    # Returns the number after the words in the current line, or 0.
    function number_after(words) {
      return match($0, words " [0-9]+") ? substr($0, RSTART + length(words) + 1, RLENGTH - length(words) - 1) : 0
    }
    /^BGP neighbor (is|on) / {
      print_session()
      neighbor = $4
      sub(/[,:]$/, "", neighbor)
      sub(/^[*]/, "", neighbor)
      local_as = number_after("local AS")
      peer_as = number_after("remote AS")
    }
    /^  BGP version .* local router ID / && !has_id++ { print "router-id", $NF }
    /^ Administratively shut down/ { is_disabled = 1 }
    /^  BGP state = / {
      state = $4
      sub(/,$/, "", state)
    }
    /^  Last reset [^,]*, / {
      error = $0
      sub(/^[^,]*, +/, "", error)
    }
    END { print_session() }'
    # A dynamic neighbor is not listed while its session is down.
    query 'show bgp peer-group' | awk '/^    [0-9a-f.:]+\/[0-9]+$/ { print "session bgpd BGP", $1, "Passive" }' |
      head -n "$MAX_SESSIONS"
    # A neighbor is listed as ADDRESS or HOSTNAME(ADDRESS). A default route does not count.
    query "show bgp $family unicast $address" | awk '
    /^BGP routing table entry for / {
      sub(/,$/, "", $6)
      is_default = $6 ~ /\/0$/
      if (!is_default) print "known bgpd", $6
    }
    is_list && !is_default {
      for (i = 1; i <= NF; i++) {
        word = $i
        gsub(/^.*\(|\)$/, "", word)
        print "announced", word
      }
    }
    { is_list = /^  Advertised to/ }'
    ;;
esac
case "$daemons " in
  *" ospfd "*)
    daemon=ospfd
    echo "running ospfd"
    query 'show ip ospf neighbor' | awk -v most="$MAX_SESSIONS" '
    $1 == "Neighbor" { enabled = 1 }
    $1 ~ /^[0-9.]+$/ && NF >= 9 && count++ < most {
      sub(/\/.*/, "", $3)
      print "session ospfd OSPF", $(NF - 4), $3
    }
    END {
      if (enabled && !count) print "session ospfd OSPF - Alone"
    }'
    query 'show ip ospf interface' | awk -v most="$MAX_SESSIONS" '
    /^[^ ]/ {
      name = $1
      mode = "active"
      type = "shared"
    }
    {
      for (i = 1; i < NF; i++) {
        if ($i == "Area") area = $(i + 1)
      }
    }
    $1 == "Timer" {
      hello = $5 ~ /ms/ ? 0 : $5 + 0
      dead = $7 + 0
    }
    /Network Type POINTOPOINT/ { type = "ptp" }
    /No Hellos/ { mode = "passive" }
    $1 == "Neighbor" && count++ < most { print "ospf ospfd", name, area, hello, dead, mode, type }'
    ;;
esac
