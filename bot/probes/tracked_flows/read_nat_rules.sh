# Prints the NAT rules for the flows found, after listing the flows if the table is not a small file in /proc.
#
# Legacy iptables, nf_tables and conntrack are only queried if the kernel already has them, so no module is loaded.
# shellcheck disable=SC2086 # split into words on purpose

has() { command -v "$1" >/dev/null; }
# Each listing walks the whole table, so `failing_flows` gets its groups from this one.
list_unreplied() { # UDP timeout; prints the unreplied UDP entries
  tcp_timeout=$(cat /proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent) # read would only get the first digit
  { list_conntrack 0 -u UNREPLIED |
    awk -v most="$MAX_ROWS" '$3 == "udp" || NF == 1 { print >"/proc/self/fd/5" }  NR <= most' |
    awk -v tcp_timeout="$tcp_timeout" -v udp_timeout="$1" "$GROUP_UNREPLIED" | {
      while read -r group; do echo "unreplied $group"; done; echo unreplied-listed
    } >&4
  } 5>&1
}
case $PLAN in list*)
  set -- $PLAN
  # the kernel filters by status but not by protocol, so only the unreplied entries of a large table are affordable
  only=; [ "${5:-0}" -le "$MAX_ROWS" ] || { only='-u UNREPLIED'; echo cut; }
  found=$({ if [ -n "$only" ]; then list_unreplied "$2"; else list_conntrack 0 -f ipv4 -p udp; fi | grep -v '^ipv6'
    ! grep -qsE '^([1-9a-e]|f[cd])' /proc/net/if_inet6 || list_conntrack 0 -f ipv6 -p udp $only | grep '^ipv6'
  } | head -n "$MAX_ROWS" |
    awk -v short="$2" -v long="$3" -v hint="$4" -v most="$MAX_ROWS" "$GROUP_FLOWS"'
      function say(text) { print text }
      function ask(text) { }
      $1 == "unlisted" { print; exit }
      $1 == "sampled" { print "cut"; next }
      { tracked_flows_row($0, short, long, hint, n, mute, idle, who) }
      END { if (NR == most) print "cut"; tracked_flows_tell(hint, n, mute, idle, who) }')
  [ -n "$found" ] || exit 0
  printf '%s\n' "$found"
  case $found in *unlisted*) exit 0 ;; esac
  PLAN=$(printf '%s\n' "$found" | awk '$1 == "flow" { print $3, $4 }') ;;
esac
! has conntrack || echo command
families=; case $PLAN in *.*) families=ip ;; esac; case $PLAN in *:*) families="$families ip6" ;; esac
# shellcheck disable=SC2116 # joins the lines into one
{ # "partial" means that some NAT rules cannot be listed
  [ ! -e /proc/net/ip_vs ] || echo partial
  for family in $families; do
    find_savers "$family"; echo "table $family"
    ! grep -qs '^nat$' "/proc/net/${family}_tables_names" ||
      if [ -n "$legacy" ]; then $legacy -t nat || echo unread; else echo partial; fi
    has nft || ! has_nf_tables || { echo partial; [ -z "$modern" ] || $modern -t nat; } || echo unread
  done
  ! has nft || ! has_nf_tables || nft list ruleset || echo unread
} 2>/dev/null | awk -v plan="$(echo $PLAN)" -v most="$MAX_RULES" '
  BEGIN { n = split(plan, word); for (i = 1; i < n; i += 2) { port[word[i]]; address[word[i + 1]] } }
  function tell() {
    if (++told > most) { partial = 1; print "rules cut"; exit }
    if (family != "ip6" && plan ~ /\./) print "rule " substr($0, 1, 600)
    if (family != "ip" && plan ~ /:/) print "rule6 " substr($0, 1, 600)
  }
  END { if (!partial) print "all rules" }
  $0 == "partial" { partial = 1; next }
  $0 == "unread" { partial = 1; print "rules cut"; exit }
  /^table / { family = $2; next }
  # NAT to the host itself, or to a range
  /REDIRECT|redirect|NETMAP|\.[0-9]+-[0-9]+\.|:[0-9a-f]+]?-\[?[0-9a-f]+:[0-9a-f]*:/ { tell(); next }
  {
    # tell() shortens the line, and a map can have any number of backends
    for (a in address) if (index(substr($0, 550), a) && !named[a]++) print (a ~ /:/ ? "rule6 " : "rule ") a
    for (a in address) if (index($0, a)) { tell(); next }
    if (/udp/) for (p in port) if (index($0, p)) { tell(); next }
  }'
