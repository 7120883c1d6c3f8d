# Prints the verdict on each real server in $ipvs_servers, and its ipvsadm options.
# shellcheck disable=SC2154 # a parameter of the visit: ipvs_servers

# Without IPVS, listing its table would load the kernel module.
[ -e /proc/net/ip_vs ] || exit 0
export ipvs_removed_server
set -f
# shellcheck disable=SC2086 # split into words on purpose
set -- $ipvs_servers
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
