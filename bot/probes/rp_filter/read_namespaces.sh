# Prints the rp_filter settings of the selected namespaces.

# shellcheck disable=SC2086 # split into words on purpose
set -- $PLAN
while [ $# -ge 2 ]; do
  namespace=$1 pid=$2
  echo "in $namespace"
  nsenter -t "$pid" -n sh -c 'cd /proc/sys/net/ipv4/conf && grep -sH "" -- */rp_filter'
  shift 2
done
:
