# Runs $READ in the host's network namespace and in up to $OTHERS others.
# shellcheck disable=SC2154 # set by other parts of the program: ip, full

# Each rule holds references to these modules, so a rule set that takes long to dump is recognised without dumping it.
large=
[ -n "$full" ] || for module in nf_tables xt_comment; do
  if read -r users <"/sys/module/$module/refcnt" && [ "$users" -gt 5000 ]; then large=yes; fi 2>/dev/null
done
export ip lines full SYSCTLS OFFLOADS

# Prints the firewall rules, and "tool none" after the last one.
# Arguments: a command prefix that enters the namespace, or "".
print_firewall() {
  [ -z "$large" ] || return 0
  echo '= firewall'
  # shellcheck disable=SC2034 # read by other parts of the program: within
  within=$1
  {
    dump_configured_rules
    echo 'tool none'
  } | head -n "$lines"
}
echo "= in $NETNS_SELF"
# shellcheck disable=SC2034 # read by $READ: own
(
  own=yes
  eval "$READ"
) || exit
print_firewall ''
command -v nsenter >/dev/null || exit 0

# The clock picks where to start, so that successive visits cover all namespaces.
read -r now _ </proc/uptime
# shellcheck disable=SC2086 # split into words on purpose
set -- $NETNS
count=$(($# / 3))
[ "$count" -gt 1 ] || exit 0
# The list is doubled, so that it wraps around from any starting point.
set -- "$@" "$@"
shift $((1${now%.*}${now#*.} % count * 3))
while [ "$count" -gt 0 ] && [ "$OTHERS" -gt 0 ]; do
  namespace=$1 pid=$2
  if [ "$namespace" != "$NETNS_SELF" ]; then
    echo "= in $namespace"
    own='' nsenter -t "$pid" -n sh -c "$READ" 2>/dev/null
    [ -z "$full" ] || print_firewall "nsenter -t $pid -n"
    OTHERS=$((OTHERS - 1))
  fi
  count=$((count - 1))
  shift 3
done
