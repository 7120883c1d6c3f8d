# Prints the qdiscs of the host, and of the namespaces with unaccounted sockets.

# Run by its path, because the shell of busybox may prefer its own tc, which prints no statistics.
for tc in /usr/sbin/tc /sbin/tc /usr/bin/tc /bin/tc; do [ ! -x "$tc" ] || break; done
[ -x "$tc" ] || {
  echo "tc: not found" >&2
  exit 127
}
nl='
'

# Prints a namespace's qdiscs with their statistics.
# Arguments: namespace, command prefix.
print_qdiscs() {
  namespace=$1 enter=$2
  # Rates need a queue in both samples, so a namespace without one is only read once.
  if has_record "no-qdisc $namespace"; then
    echo "in $namespace"
    return
  fi
  rows=$($enter "$tc" -s qdisc show) || return
  printf 'in %s\n%s\n' "$namespace" "$rows"
  # noqueue and noop are the only kinds that begin with "no"
  case $nl$rows in *"${nl}qdisc "[!n]* | *"${nl}qdisc n"[!o]*) ;; *) echo "no-qdisc $namespace" >&4 ;; esac
}
print_qdiscs "$NETNS_SELF" || exit
default_file=/proc/sys/net/core/default_qdisc
[ ! -r $default_file ] || {
  read -r kind <$default_file
  echo "default_qdisc $kind"
}

# Prints the qdiscs of a namespace other than the host's.
print_other_qdiscs() {
  namespace=$1 pid=$2
  [ "$namespace" = "$NETNS_SELF" ] || print_qdiscs "$namespace" "nsenter -t $pid -n"
}
for_each_record adrift print_other_qdiscs
:
