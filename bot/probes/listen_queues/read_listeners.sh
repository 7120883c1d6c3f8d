# Prints the listeners of the selected namespaces, and passes what it found to later probes.

nl='
'

# Sets $rows without -H and -O, which iproute2 has since 4.7 and 5.2.
list_with_old_ss() {
  rows=$($list -tnem state listening) && rows=$(printf '%s\n' "$rows" | awk "$NORMALIZE_WILDCARDS"'{ print }')
}

# Prints a namespace's listeners. In the mode "brief", their inodes are read only if one has a queue.
# `state listening`, not `-l`: the latter makes the kernel walk the table of connections, too
print_listeners() {
  mode=$1 namespace=$2 pid=$3
  if ! command -v ss >/dev/null; then
    echo 'ss: not found' >&2 # the limits of the queues are missing
    echo "in $namespace"
    awk -v net="/proc/$pid/net" "$LIST_WITHOUT_SS"
    return
  fi
  enter="nsenter -t $pid -n"
  [ "$namespace" != "$NETNS_SELF" ] || enter=
  # -e shows the socket's owner, but costs more than everything else
  if [ "$mode" = brief ] && rows=$($enter ss -HOtnm state listening 2>/dev/null); then
    case $nl$rows in
      *"$nl"[1-9]*) ;;
      *)
        printf 'in %s\n%s\n' "$namespace" "$rows"
        return
        ;;
    esac
  fi
  prepare_unprivileged
  read -r up rest </proc/uptime
  # shellcheck disable=SC2154 # set by prepare_unprivileged
  list="$enter $unprivileged ss"
  rows=$($list -HOtnem state listening 2>/dev/null) || list_with_old_ss || {
    report_inaccessible "$namespace" "$pid" || exit 1
    return 0
  }
  printf 'in %s %s\n%s\n' "$namespace" "$up" "$rows"
  [ "$SAMPLE" != "$LAST_SAMPLE" ] || print_wait_times "$namespace" "$pid"
}
tables= singles= single=
# shellcheck disable=SC2086 # split into words on purpose
set -- $PLAN
while [ $# -ge 3 ]; do
  mode=$1 pid=$3
  table=
  case $mode in wait4*) table=" /proc/$pid/net/tcp ${mode#*:}" ;; esac
  case $mode in wait6* | wait46*) table="$table /proc/$pid/net/tcp6 ${mode#*:}" ;; esac
  case $mode in *single*) singles=$singles$table ;; *) tables=$tables$table ;; esac
  shift 3
done
queued_tables=
# shellcheck disable=SC2086 # split into words on purpose
[ -z "$tables" ] || scan_tables $tables
# shellcheck disable=SC2034,SC2086 # read by scan_tables; split into words on purpose
[ -z "$singles" ] ||
  queued_tables=$queued_tables$(
    HEAD_BYTES=$FIRST_ROW_BYTES single=yes
    scan_tables $singles
    echo "$queued_tables"
  )
listeners=$(
  # shellcheck disable=SC2086 # split into words on purpose
  set -- $PLAN
  while [ $# -ge 3 ]; do
    mode=$1 namespace=$2 pid=$3
    case $mode in
      enter | brief) print_listeners "$mode" "$namespace" "$pid" ;;
      wait*)
        case $queued_tables in
          *" /proc/$pid/net/tcp "* | *" /proc/$pid/net/tcp6 "*) print_listeners enter "$namespace" "$pid" ;;
        esac
        ;;
    esac
    shift 3
  done
) || exit
case $listeners in
  *" cgroup:"*) listeners=$(printf '%s\n' "$listeners" | awk "$REMOVE_NAMES"'{ sub(/ +$/, ""); print }') ;;
esac
printf '%s\n' "$listeners"
[ "$SAMPLE" != "$LAST_SAMPLE" ] || for pid in $(list_busy_servers "$listeners"); do (print_server_config "$pid"); done
[ "$SAMPLE" = 1 ] || exit 0
{
  printf '%s\n' "$PLAN"
  printf '%s\n' "$listeners"
} |
  awk -v ignored="$MAX_IGNORED_CONNECTIONS" -v max_ports="$MAX_TIMED_PORTS" '
  # Writes a record: the output of this program is descriptor 4.
  function carry(record) { print record }
  $1 == "enter" || $1 == "brief" || $1 ~ /^wait/ { next }
  $1 == "used" {
    used[$2] = $3
    next
  }
  $1 == "in" {
    id = $2
    up = $3
    next
  }
  ($1 ~ /^[1-9]/ || $1 == "LISTEN" && $2 > 0) && !(id in seen) {
    seen[id] = 1
    carry("waiting " id " -")
  }
  /^[0-9]|^LISTEN/ {
    listener_count[id]++
    queue_column = $1 == "LISTEN" ? 2 : 1
    local = $(queue_column + 2)
    port = local
    sub(/.*:/, "", port)
    if ($queue_column > ignored) {
      queue[id " " port] += $queue_column
      read_at[id " " port] = up
    }
    # for `certificates`
    if (id == ENVIRON["NETNS_SELF"] && port ~ /'"$TLS_PORTS"'/ && !(port in tls)) {
      tls[port] = 1
      carry("tls " port " " local)
    }
  }
  match($0, / ino:[0-9]+/) {
    inode = substr($0, RSTART + 5, RLENGTH - 5)
    carry("listens " id " " inode)
    queue_column = $1 == "LISTEN" ? 2 : 1
    limit = $(queue_column + 1)
    if (limit != "?" && $queue_column > 0 && $queue_column >= 0.8 * limit) carry("queued " id " " inode)
  }
  END {
    carry("looked")
    for (id in used) {
      if (used[id] <= listener_count[id]) carry("only-listeners " id)
    }
    for (port in queue) {
      if (ports++ < max_ports) carry("queue " port " " queue[port] " " read_at[port])
    }
  }' >&4
:
