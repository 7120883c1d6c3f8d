# Prints the NAT rules for the flows found, after listing the flows if the table is not a small file in /proc.
#
# Legacy iptables, nf_tables and conntrack are only queried if the kernel already has them, so no module is loaded.
# shellcheck disable=SC2086 # split into words on purpose

# Succeeds if a command is installed.
# Arguments: name.
has_command() { command -v "$1" >/dev/null; }

# Prints the unreplied UDP entries.
# Each listing walks the whole table, so `failing_flows` gets its groups from this one.
# Arguments: UDP timeout.
list_unreplied() {
  tcp_timeout=$(cat /proc/sys/net/netfilter/nf_conntrack_tcp_timeout_syn_sent) # read would only get the first digit
  {
    list_conntrack 0 -u UNREPLIED |
      awk -v most="$MAX_ROWS" '$3 == "udp" || NF == 1 { print >"/proc/self/fd/5" }  NR <= most' |
      awk -v tcp_timeout="$tcp_timeout" -v udp_timeout="$1" "$GROUP_UNREPLIED" | {
      while read -r group; do echo "unreplied $group" >&4; done
      echo unreplied-listed >&4
    }
  } 5>&1
}
case $PLAN in
  list*)
    set -- $PLAN
    udp_timeout=$2 stream_timeout=$3 has_unanswered=$4 table_size=${5:-0}
    # the kernel filters by status but not by protocol, so only the unreplied entries of a large table are affordable
    status_filter=
    [ "$table_size" -le "$MAX_ROWS" ] || {
      status_filter='-u UNREPLIED'
      echo cut
    }
    found=$({
      if [ -n "$status_filter" ]; then
        list_unreplied "$udp_timeout"
      else
        list_conntrack 0 -f ipv4 -p udp
      fi | grep -v '^ipv6'
      ! grep -qsE '^([1-9a-e]|f[cd])' /proc/net/if_inet6 || list_conntrack 0 -f ipv6 -p udp $status_filter | grep '^ipv6'
    } | head -n "$MAX_ROWS" |
      awk -v short="$udp_timeout" -v long="$stream_timeout" -v hint="$has_unanswered" -v most="$MAX_ROWS" "$GROUP_FLOWS"'
      # Prints a line, in place of the function of the gather library.
      function say(text) { print text }
      # Discards a request, because the plan is derived from the output.
      function ask(text) { }
      $1 == "unlisted" {
        print
        exit
      }
      $1 == "sampled" {
        print "cut"
        next
      }
      { tracked_flows_row($0, short, long, hint, flow_count, unreplied, idle, source) }
      END {
        if (NR == most) print "cut"
        tracked_flows_print(hint, flow_count, unreplied, idle, source)
      }')
    [ -n "$found" ] || exit 0
    printf '%s\n' "$found"
    case $found in *unlisted*) exit 0 ;; esac
    PLAN=$(printf '%s\n' "$found" | awk '$1 == "flow" { print $3, $4 }')
    ;;
esac
! has_command conntrack || echo command
families=
case $PLAN in *.*) families=ip ;; esac
case $PLAN in *:*) families="$families ip6" ;; esac
# shellcheck disable=SC2116 # joins the lines into one
{ # "partial" means that some NAT rules cannot be listed
  [ ! -e /proc/net/ip_vs ] || echo partial
  for family in $families; do
    find_savers "$family"
    echo "table $family"
    ! grep -qs '^nat$' "/proc/net/${family}_tables_names" ||
      if [ -n "$legacy" ]; then $legacy -t nat || echo unread; else echo partial; fi
    has_command nft || ! has_nf_tables || {
      echo partial
      [ -z "$modern" ] || $modern -t nat
    } || echo unread
  done
  ! has_command nft || ! has_nf_tables || nft list ruleset || echo unread
} 2>/dev/null | awk -v plan="$(echo $PLAN)" -v most="$MAX_RULES" '
  BEGIN {
    word_count = split(plan, word)
    for (i = 1; i < word_count; i += 2) {
      port[word[i]]
      address[word[i + 1]]
    }
  }
  # Prints the current rule for each requested family, or exits at the limit.
  function print_rule() {
    if (++printed > most) {
      partial = 1
      print "rules cut"
      exit
    }
    if (family != "ip6" && plan ~ /\./) print "rule " substr($0, 1, 600)
    if (family != "ip" && plan ~ /:/) print "rule6 " substr($0, 1, 600)
  }
  END {
    if (!partial) print "all rules"
  }
  $0 == "partial" {
    partial = 1
    next
  }
  $0 == "unread" {
    partial = 1
    print "rules cut"
    exit
  }
  /^table / {
    family = $2
    next
  }
  # NAT to the host itself, or to a range
  /REDIRECT|redirect|NETMAP|\.[0-9]+-[0-9]+\.|:[0-9a-f]+]?-\[?[0-9a-f]+:[0-9a-f]*:/ {
    print_rule()
    next
  }
  {
    # print_rule() shortens the line, and a map can have any number of backends
    for (flow_address in address) {
      if (index(substr($0, 550), flow_address) && !named[flow_address]++) {
        print (flow_address ~ /:/ ? "rule6 " : "rule ") flow_address
      }
    }
    for (flow_address in address) {
      if (index($0, flow_address)) {
        print_rule()
        next
      }
    }
    if (/udp/) {
      for (flow_port in port) {
        if (index($0, flow_port)) {
          print_rule()
          next
        }
      }
    }
  }'
