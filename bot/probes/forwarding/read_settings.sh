# Prints the addresses and forwarding settings of the selected namespaces.

# shellcheck disable=SC2154 # set by other parts of the program: ip
read_settings="$ip -o addr show | grep -E '$ADDRESS_ROWS'
cd /proc/sys/net && grep -sH '' ipv4/conf/*/forwarding ipv6/conf/all/forwarding"
# shellcheck disable=SC2086 # split into words on purpose
set -- $PLAN
while [ $# -ge 2 ]; do
  namespace=$1 pid=$2
  echo "in $namespace"
  if [ "$namespace" = "$NETNS_SELF" ]; then
    (eval "$read_settings")
  else
    nsenter -t "$pid" -n sh -c "$read_settings" || report_inaccessible "$namespace" "$pid"
  fi
  shift 2
done
:
