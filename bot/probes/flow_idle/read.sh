# Prints the open connections to the flow's destination, the entries that IPVS and conntrack have, and their timeouts.
# shellcheck disable=SC2154 # set by other parts of the program: flow_*, unprivileged

# Prints "NAME VALUE" for a sysctl that exists.
# Arguments: name, path below /proc/sys/net.
print_sysctl() {
  # shellcheck disable=SC2016 # code for another shell
  in_namespace sh -c '[ -e "$1" ]' sh "/proc/sys/net/$2" || return 0
  print_line "$1 $(in_namespace cat "/proc/sys/net/$2")"
}

if [ -z "$flow_source" ]; then
  prepare_unprivileged
  case $flow_to in *:*) destination="[$flow_to]" ;; *) destination=$flow_to ;; esac
  # shellcheck disable=SC2086 # split into words on purpose
  in_namespace $unprivileged ss -tnoi dst "$destination:$flow_port" | awk -v most="$MAX_SOCKETS" "$LIST_SOCKETS"
fi
print_sysctl keepalive ipv4/tcp_keepalive_time
[ "$(id -u)" = 0 ] || exit 0
net=/proc/net
[ "$flow_pid" = 0 ] || net=/proc/$flow_pid/net
if grep -qsE '^(TCP|FWM) ' "$net/ip_vs"; then
  print_sysctl sloppy ipv4/vs/sloppy_tcp
  in_namespace ipvsadm -Ln --timeout 2>/dev/null | sed -n 's/^Timeout.*: \([0-9]*\) .*/timeout ipvs \1/p'
  awk -v to="$flow_to" -v port="$flow_port" -v most="$MAX_ENTRIES" "$HEX_ADDRESS"'
    BEGIN { wanted_entry = "TCP " hexadecimal(to) sprintf(" %04X", port) }
    NR > most { exit }
    $1 " " $4 " " $5 == wanted_entry { print "ipvs", $2, $3 }
    END {
      if (NR && NR <= most) print "complete ipvs"
    }' "$net/ip_vs_conn"
fi
case $(print_sysctl entries netfilter/nf_conntrack_count) in
  '' | 'entries 0') ;;
  *)
    print_sysctl 'timeout conntrack' netfilter/nf_conntrack_tcp_timeout_established
    list_conntrack "$flow_pid" -p tcp -d "$flow_to" --dport "$flow_port" |
      awk -v port="$flow_port" -v most="$MAX_ENTRIES" '
        !/ src=/ || NR > most {
          is_partial = 1
          exit
        }
        # Conntrack can pick up a forgotten connection again, which helps only if replies come back.
        !/UNREPLIED/ && match($0, / src=[^ ]+ dst=[^ ]+ sport=[0-9]+ dport=[0-9]+/) {
          split(substr($0, RSTART + 1, RLENGTH - 1), word, "[ =]")
          if (word[8] == port) print "conntrack", word[2], word[6]
        }
        END {
          if (!is_partial) print "complete conntrack"
        }'
    ;;
esac
