# Prints the packets that IP lost, the flow, the firewall rules it can reach, and the routes of its addresses.
#
# Only root can list the tables. IPVS takes packets out of the IP layer, which looks like a loss.
# shellcheck disable=SC2154 # set by other parts of the program: flow_*, kinds

net=/proc/net within=
# shellcheck disable=SC2034 # read by other parts of the program: within
[ "$flow_pid" = 0 ] || net=/proc/$flow_pid/net within="nsenter -t $flow_pid -n"
# shellcheck disable=SC2034 # read by other parts of the program: families
case $flow_to in *:*) families=ip6 version=-6 ;; *) families=ip version=-4 ;; esac
find_rule_kinds || {
  echo closed
  exit 0
}
[ "$kinds" != ' ' ] || {
  echo 'lost 0 0'
  exit 0
}
if [ "$(head -n 4 "$net/ip_vs" 2>/dev/null | wc -l)" -gt 3 ]; then
  echo 'lost 0 0'
else
  awk -v version="$version" '
    # Returns the last 15 digits of a counter, which a double holds exactly.
    function low_digits(text) { return length(text) > 15 ? substr(text, length(text) - 14) : text }
    NF == 2 {
      sub(/^Ip6/, "", $1)
      counts[version == -6 ? $1 : ""] = low_digits($2)
      next
    }
    version == -6 { next }
    $1 != header {
      header = $1
      split($0, name)
      next
    }
    {
      for (i = 2; i <= NF; i++) counts[name[i]] = low_digits($i)
      header = ""
    }
    END {
      forwarded = counts["ForwDatagrams"] + counts["OutForwDatagrams"]
      lost = counts["InReceives"] + counts["ReasmOKs"] - counts["InDelivers"] - forwarded - counts["InHdrErrors"]
      lost -= counts["InAddrErrors"] + counts["InUnknownProtos"] + counts["InDiscards"] + counts["ReasmReqds"]
      lost -= counts["InNoRoutes"] + counts["InTruncatedPkts"] + counts["IPReversePathFilter"]
      printf "lost %.0f %.0f\n", lost, ("OutTransmits" in counts) ? counts["OutRequests"] + forwarded - counts["OutTransmits"] : 0
    }' "$net/snmp$([ $version = -4 ] || echo 6)" "$net/netstat"
fi

# Prints "route ADDRESS ROUTE".
# Arguments: those of `ip route get`.
show_route() { print_line "route $1 $(in_namespace ip -o route get "$@" 2>/dev/null)"; }
find_ingress
print_line "flow $flow_to $flow_port $flow_protocol ${flow_source:--} ${flow_card:--}"
routing_rules=$(in_namespace ip $version rule show) && expect_rows ip "$routing_rules" '*[0-9]:*'
case $routing_rules in *fwmark*) echo marks ;; esac
routes=$(
  show_route "$flow_to"
  [ -z "$flow_source" ] || show_route "$flow_source"
)
local_addresses=$(print_line "$routes" | sed -n 's/.* src \([0-9a-f]*[.:][0-9a-f.:]*\) .*/\1/p' | sort -u | tr '\n' ' ')
# Routing rules can give a forwarded packet a different route than the host's own packets.
ingress=${flow_card:-$(print_line "$routes" | sed -n '2s/.* dev \([^ ]*\).*/\1/p')}
print_line "$routes"

# Prints an address's route for local and for forwarded packets.
# Arguments: address.
show_both_routes() {
  show_route "$1"
  [ -z "$ingress" ] || show_route "$1" from "$flow_source" iif "$ingress"
}
for address in "$flow_to" $local_addresses; do show_both_routes "$address"; done
rules=$(dump_rules | select_rules "$flow_to $flow_source $flow_port 127.0.0.1 $local_addresses")
printf '%s\n' "$rules" | sed -n 's/^target \([0-9a-f.:]*\)$/\1/p' | head -n "$MAX_ROUTES" | while read -r address; do
  show_both_routes "$address"
done
printf '%s\n' "$rules" | grep -v '^target '
:
