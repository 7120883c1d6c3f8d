# Prints the addresses and forwarding settings of the selected namespaces.

# shellcheck disable=SC2154 # set by other parts of the program: ip
look="$ip -o addr show | grep -E '$ADDRESS_ROWS'
cd /proc/sys/net && grep -sH '' ipv4/conf/*/forwarding ipv6/conf/all/forwarding"
# shellcheck disable=SC2086 # split into words on purpose
set -- $PLAN
while [ $# -ge 2 ]; do
  echo "in $1"
  if [ "$1" = "$NETNS_SELF" ]; then (eval "$look"); else nsenter -t "$2" -n sh -c "$look" || barred "$1" "$2"; fi
  shift 2
done
:
