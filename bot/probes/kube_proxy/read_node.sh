# Prints the state of kube-proxy, and the Services that have an endpoint on this node or no endpoint at all.

node= proxy= state= embedded=
# shellcheck disable=SC2086 # split into words on purpose
set -- $PLAN
while [ $# -ge 2 ]; do
  pid=$1 process_state=$2
  # A node that runs in a container of this host (kind) has a network namespace of its own.
  if may_manage_network "$pid" self; then
    node=yes
    case $process_state in
      -) ;;
      embedded) embedded=yes ;;
      *) proxy=$pid state=$process_state ;;
    esac
  fi
  shift 2
done
[ -n "$node" ] || {
  echo absent
  exit 0
}
[ "$(id -u)" = 0 ] || {
  echo "only root can read kube-proxy's rules" >&2
  exit 1
}

# Prints the body, whatever the HTTP status; fails if it cannot connect.
# Arguments: host, port, path.
request() {
  host=$1 port=$2 path=$3
  if command -v curl >/dev/null; then
    curl -gs -m 2 --noproxy '*' "http://$host:$port$path"
    [ $? != 7 ]
  elif wget --help | grep -q max-redirect; then
    wget -q -T 2 -t 1 --no-proxy --max-redirect=0 --content-on-error -O - "http://$host:$port$path"
    [ $? != 4 ]
  else # BusyBox's wget would follow a redirect to any address
    printf 'GET %s HTTP/1.0\r\n\r\n' "$path" |
      busybox timeout 2 busybox nc "$(echo "$host" | tr -d '[]')" "$port"
  fi
}

# Prints a response of kube-proxy. With an IPv6 bindAddress, the metrics are on ::1 only.
# Arguments: port, path.
fetch() {
  { request 127.0.0.1 "$@" || request '[::1]' "$@"; } 2>/dev/null |
    head -c "$MAX_RESPONSE_BYTES" # any user can listen on these ports if kube-proxy does not
}
echo "now $(date +%s)"
echo "dataplane $(find_dataplane)"
# A missing process alone proves nothing, because a distribution may build kube-proxy into a program of its own.
if [ -z "$proxy$embedded" ] && listeners=$(ss -ltn '( sport = :10249 or sport = :10256 )'); then
  case $listeners in *:10249* | *:10256*) ;; *) echo 'ports closed' ;; esac
fi
if [ -n "$proxy" ]; then
  echo "process $state"
  prepare_unprivileged
  # Apart from its own two ports, kube-proxy has connections only to the API server.
  # shellcheck disable=SC2154 # set by prepare_unprivileged
  {
    list_descriptors "/proc/$proxy/fd"
    [ -d "/proc/$proxy" ] && $unprivileged ss -tne state established '( sport != :10249 and sport != :10256 )' && echo read
  } | awk "$REMOVE_NAMES"'
    NF == 3 {
      if ($3 ~ /^socket:/) {
        own["ino:" substr($3, 9, length($3) - 9)]
        sockets++
      }
      next
    }
    /:[0-9]+ .*:[0-9]+/ && !/ino:[0-9]/ { unfamiliar = 1 }
    match($0, /ino:[0-9]+/) && substr($0, RSTART, RLENGTH) in own && !/timer:\(on,[^,]*,([3-9]|[1-9][0-9])/ { open++ }
    $0 == "read" && sockets && !unfamiliar { print "connections", open + 0 }'
fi
if [ "$state" != T ]; then
  fetch 10249 /metrics | sed -n 's/^kubeproxy_sync_proxy_rules_last_\(queued_\)\{0,1\}timestamp_seconds/metric \1at/p' |
    awk 'NR <= 8 { print substr($0, 1, 200) }'
  ! fetch 10256 /livez | grep -q '"healthy": *false' || echo unhealthy
fi

# Asking for a table that does not exist would load its module.
# shellcheck disable=SC2154 # set by find_savers
{
  ! grep -q kube-ipvs0: /proc/net/dev || cat /proc/net/ip_vs
  nftables=
  ! has_nf_tables || nftables=yes
  for family in ip ip6; do
    find_savers $family
    [ -z "$legacy" ] || ! grep -qs '^nat$' "/proc/net/${family}_tables_names" || $legacy
    [ -n "$nftables" ] || continue
    [ -z "$modern" ] || $modern
    # Listing the whole table takes seconds in a large cluster. Up to 1.35, the names of its chains have the endpoints too.
    nft list map $family kube-proxy service-ips 2>/dev/null || continue
    for map in service-nodeports no-endpoint-services no-endpoint-nodeports; do
      nft list map $family kube-proxy $map 2>/dev/null # older versions lack some of them
    done
    nft list chains $family
  done
} | awk -v most="$MAX_ROWS" "$HEX_ADDRESS$STRIP_COMMENTS$LIST_SERVICES"
