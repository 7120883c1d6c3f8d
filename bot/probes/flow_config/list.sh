# Prints the links, addresses, routes, rules, neighbor and FDB entries, sysctls and DNS settings of the flow's namespace.
# shellcheck disable=SC2154 # set by other parts of the program: flow_to

# Copies up to $MAX_ROWS lines, each after a label.
# Arguments: label.
label() { head -n "$MAX_ROWS" | sed "s/^/$1 /"; }
case $flow_to in *:*) family=6 ;; *) family=4 ;; esac
links=$(in_namespace ip -d -o link show 2>/dev/null || in_namespace ip -o link show) || exit
print_line "family $family"
print_line "$links" | sed 's/\\    alias .*//' | grep -E '^[0-9]+: [^ ]+: <' | label link
# In IPVS mode, kube-proxy adds an address and a local route for each Service.
in_namespace ip -o "-$family" addr show | grep -E "$ADDRESS_ROWS" | grep -v '^[0-9]*: kube-ipvs0 ' | label address
in_namespace ip -o "-$family" route show table all | grep -vE '^(local|broadcast|multicast|anycast) ' | label route
in_namespace ip -o "-$family" rule show 2>/dev/null | label rule
in_namespace ip -o "-$family" neigh show | label neighbor
case $links in
  *' vxlan '*)
    if fdb=$(in_namespace bridge fdb show 2>/dev/null); then
      print_line 'read fdb'
      print_line "$fdb" | grep -E '^[0-9a-f:]+ dev [^ ]+ (.* )?(dst|nhid) ' | label fdb
    fi
    ;;
esac
! command -v ss >/dev/null || in_namespace ss -tn "-$family" state established |
  awk -v most="$MAX_ROWS" "$EXPECT_SS_HEADER"'NR > most { exit }
  NR > 1 {
    sub(/:[0-9]+$/, "", $3)
    if (!seen[$3]++) print $3
  }' | label socket
# The patterns must be expanded inside the namespace.
# shellcheck disable=SC2016 # this is code for another shell
in_namespace sh -c 'cd /proc/sys/net && grep -sH "" "ipv$1"/conf/*/forwarding "ipv$1"/neigh/*/mcast_solicit \
  "ipv$1"/neigh/*/app_solicit ipv4/ip_default_ttl ipv4/tcp_notsent_lowat' sh "$family" | label sysctl
if read_flow_file /etc/resolv.conf "$MAX_CONF_BYTES" 2>/dev/null; then
  print_line "$contents" | awk "$PICK_RESOLV_CONF" | label resolver
else
  print_line 'unread resolv.conf'
fi
