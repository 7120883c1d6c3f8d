# Prints the listeners, conntrack entries and IPVS connections of the flow.
# shellcheck disable=SC2154 # set by other parts of the program: flow_protocol, flow_port, flow_pid, flow_to, flow_source

# for TCP, -l would make the kernel walk the connection table too; with a state filter, ss omits the state column
case $flow_protocol in udp) kind=-lnu ;; *) kind='-nt state listening' ;; esac
# these variables make ss read UDP sockets from /proc; otherwise it would load udp_diag
export PROC_NET_UDP=/proc/net/udp PROC_NET_UDP6=/proc/net/udp6
if [ "$flow_port" != 0 ]; then
  prepare_unprivileged
  # Old versions of ss print the same wildcard for IPv4 that new ones print for a dual-stack socket.
  for version in 4 6; do
    [ $version = 4 ] || [ -e /proc/net/if_inet6 ] || continue
    # shellcheck disable=SC2086 # split into words on purpose
    found=$(in_namespace $unprivileged ss -$version -e $kind "sport = :$flow_port") &&
      expect_output ss "$found" '*Recv-Q*' || exit
    printf '%s\n' "$found" | awk -v ss_family=$version "$NORMALIZE_WILDCARDS"'
      $1 ~ /^[0-9]+$/ { $0 = "LISTEN " $0 }
      $4 ~ /:[0-9]+$/ { print "listen", $1, $2, $3, $4, $5 }'
  done
  case $flow_to in *:*) destination="[$flow_to]" ;; *) destination=$flow_to ;; esac
  # shellcheck disable=SC2086 # split into words on purpose
  [ "$flow_protocol" = udp ] ||
    in_namespace $unprivileged ss -tanoie exclude time-wait "( sport = :$flow_port or dst $destination:$flow_port )" |
    awk -v count_served=1 "$GROUP_SOCKETS" | grep -E '^(group|served) '
fi
if command -v wg >/dev/null && [ "$(id -u)" = 0 ]; then
  {
    in_namespace wg show all public-key
    in_namespace wg show all allowed-ips
  } | head -n 1000 | sed 's/^/wireguard /'
  in_namespace wg show all endpoints | head -n 1000 | sed 's/^/endpoint /'
  in_namespace wg show all latest-handshakes | head -n 1000 | sed "s/^/handshake $(date +%s) /"
fi
# tables with a default route that no rule uses, or that rules assign to single forwarded addresses
case $flow_to in *:*) family=-6 ;; *) family=-4 ;; esac
[ -z "$flow_source" ] || {
  in_namespace ip -o addr show
  in_namespace ip "$family" rule show
  in_namespace ip -o "$family" route show table all default
} | awk '
  # Returns the field that follows a keyword.
  function after(word,   i) {
    for (i = 1; i < NF; i++) {
      if ($i == word) return $(i + 1)
    }
  }
  $3 ~ /^inet/ {
    sub(/\/.*/, "", $4)
    own[$4]
  }
  $2 == "from" {
    used[after("lookup")]
    if ($3 != "all" && $3 !~ /\// && !($3 in own)) single[after("lookup")]
  }
  $1 == "default" && (table = after("table")) != "" && (!(table in used) || table in single) && printed++ < 8 {
    print "other-table", table, after("dev")
  }'
net=/proc/net
[ "$flow_pid" = 0 ] || net=/proc/$flow_pid/net

# Prints the first ten replied and ten unreplied conntrack entries with this original destination.
select_entries() {
  awk -v to="dst=$flow_to" -v port="dport=$flow_port" -v protocol="$flow_protocol" "$HEX_ADDRESS"'
    # Returns the address of "dst=ADDRESS" in hexadecimal. /proc does not abbreviate IPv6 addresses.
    function expand(word) { return tolower(hexadecimal(substr(word, 5))) }
    $0 == "unlisted" { print "untracked the host does not list its conntrack entries; install conntrack" }
    $0 == "sampled" { print "untracked only the beginning of the conntrack table was read; install conntrack" }
    NF > 1 && !/ src=/ { print "conntrack: unrecognized output" >"/dev/stderr" }
    match($0, / dst=[^ ]+ sport=[^ ]+ dport=[^ ]+ /) && split(substr($0, RSTART + 1, RLENGTH - 2), word, " ") &&
        expand(word[1]) == expand(to) && word[3] == port && $0 ~ "(^| )" protocol " " &&
        printed[/UNREPLIED/ ? 1 : 0]++ < 10 {
      print "tracked", $0
    }'
}
# cat, because the shell's read would get only the first digit of a sysctl
# shellcheck disable=SC2046 # split into words on purpose
set -- $(cd /proc/sys/net/netfilter && in_namespace cat nf_conntrack_count nf_conntrack_udp_timeout nf_conntrack_max \
  nf_conntrack_buckets)
while read -r name memory _; do [ "$name" != MemAvailable: ] || break; done </proc/meminfo
entry_count=${1:-0} udp_timeout=${2:-0} max_entries=${3:-0} buckets=${4:-0}
echo "table $entry_count $max_entries $udp_timeout $buckets ${memory:-0}"
if [ $# = 0 ]; then
  echo 'untracked this kernel tracks no connections'
elif [ "$(id -u)" != 0 ]; then
  echo 'untracked only root may read the conntrack table'
elif [ "$entry_count" != 0 ] && [ "$flow_port" != 0 ]; then
  list_conntrack "$flow_pid" -p "$flow_protocol" -d "$flow_to" --dport "$flow_port" | select_entries
fi
! grep -qs '^FWM ' "$net/ip_vs" || echo 'services marked'
[ ! -r "$net/ip_vs_conn" ] || head -n "$MAX_BALANCED" "$net/ip_vs_conn" |
  awk -v to="$flow_to" -v port="$flow_port" -v protocol="$flow_protocol" "$HEX_ADDRESS"'
    BEGIN {
      to = hexadecimal(to)
      port = sprintf("%04X", port)
      protocol = toupper(protocol)
    }
    $1 == protocol && $4 == to && $5 == port && printed[$8 == "SYN_RECV"]++ < 10 { print "balanced", $2, $3, $6, $7, $8 }'
:
