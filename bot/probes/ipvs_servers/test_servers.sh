# Prints the verdict on each real server in $ipvs_servers, and its ipvsadm options.
# shellcheck disable=SC2154 # a parameter of the visit: ipvs_servers

# Without IPVS, listing its table would load the kernel module.
[ -e /proc/net/ip_vs ] || exit 0
export ipvs_removed_server
set -f

# Prints the targets of namespace 0 with each namespace in which they have weight.
find_weighted_servers() {
  printf '%s\n' "$NETNS" | while read -r inode pid _; do
    # An empty table has three lines of headings.
    { read -r _ && read -r _ && read -r _ && read -r _; } <"/proc/$pid/net/ip_vs" || continue
    echo "namespace $inode"
    if [ "$inode" = "$NETNS_SELF" ]; then
      ipvsadm -Sn
    else
      nsenter -t "$pid" -n ipvsadm -Sn
    fi
  done | awk -v targets=" $ipvs_servers " -v limit="$MAX_FOUND_SERVERS" '
    $1 == "namespace" { inode = $2 }
    $1 == "-a" && !/ -w 0( |$)/ && index(targets, " 0 " $2 " " $3 " " $5 " ") && count++ < limit {
      print inode, $2, $3, $5
    }'
}

targets=$ipvs_servers
case $targets in "0 "*) targets=$(find_weighted_servers 2>/dev/null) ;; esac
# shellcheck disable=SC2086 # split into words on purpose
set -- $targets
while [ $# -ge 4 ]; do
  namespace=$1 kind=$2 service=$3 server=$4
  shift 4
  enter='' scope=host
  if [ "$namespace" != host ] && [ "$namespace" != "$NETNS_SELF" ]; then
    pid=$(printf '%s\n' "$NETNS" | awk -v inode="$namespace" '$1 == inode { print $2 }')
    [ -n "$pid" ] || continue
    enter="nsenter -t $pid -n" scope=anywhere
  fi
  $enter sh -c "$TEST_SERVER" sh "$namespace" "$kind" "$service" "$server" "$scope"
done 2>/dev/null # a server without a line is unknown
:
