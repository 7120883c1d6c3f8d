# Prints the network sysctls of the selected namespaces.

# shellcheck disable=SC2086 # split into words on purpose
set -- $PLAN
# shellcheck disable=SC2086 # split into words on purpose
while [ $# -ge 2 ]; do
  namespace=$1 pid=$2
  echo "in $namespace"
  nsenter -t "$pid" -n grep -sH '' $SYSCTL_PATHS ${sysctl_path:-}
  status=$?
  [ $status -le 2 ] || exit $status
  shift 2
done
:
