# Prints the writable sysctls among $sysctl_paths, in each namespace of $PLAN (pairs of an id and a pid).

[ -n "${sysctl_paths:-}" ] || exit 0
# shellcheck disable=SC2086 # split into words on purpose
set -- $PLAN
while [ $# -ge 2 ]; do
  namespace=$1 pid=$2
  echo "in $namespace"
  # find exits with 1 if the namespace lacks a key. A read-only key has no write bit.
  # shellcheck disable=SC2086 # split into words on purpose
  nsenter -t "$pid" -n find $sysctl_paths -maxdepth 0 -type f -perm -200 -exec grep -sH '' {} + 2>/dev/null
  status=$?
  [ $status -le 1 ] || exit $status
  shift 2
done
