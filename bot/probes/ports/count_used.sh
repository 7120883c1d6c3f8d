# Counts the ephemeral ports in use, by destination and by source address.
# shellcheck disable=SC2086 # split into words on purpose

base=/proc/sys/net/ipv4
files="$base/ip_local_port_range $base/ip_local_reserved_ports $base/tcp_tw_reuse $base/tcp_timestamps"

# Prints the destinations and sources that use half of a namespace's port range.
# Arguments: the seven fields that ports_range returns.
count_ports() {
  pid=$1 low_port=$2 high_port=$3 usable_ports=$4
  cat "/proc/$pid/net/tcp" "/proc/$pid/net/tcp6" |
    awk -v limits="$pid $low_port $high_port $usable_ports" "$READ_TCP_TABLE"'
    BEGIN {
      split(limits, limit, " ")
      low = limit[2] + 0
      high = limit[3] + 0
      half = limit[4] / 2
    }
    $1 ~ /^[0-9]+:$/ {
      gsub(/ 0000000000000000FFFF0000/, " ") # IPv4-mapped sockets compete for the same ports as IPv4 ones
      split($2, local, ":")
      port = parse_table_number(local[2])
      if (port < low || port > high) next
      if (is_listen_state($4)) {
        # listeners are listed before connections
        serves[port] = 1
        next
      }
      key = local[1] " " $3
      count[key]++
      if ($4 == "01") open[key]++
      if ($4 == "06") time_wait[key]++
      if ($4 == "08") close_wait[key]++
      if ($4 == "02") syn_sent[key]++
      if (port in serves) next
      source = local[1]
      source_sockets[source]++
      if ($4 == "06") source_time_wait[source]++
      if (!((source, port) in held)) {
        held[source, port] = 1
        taken[source]++
      }
      if (count[key] == 1) destinations[source]++
    }
    END {
      for (key in count) {
        if (count[key] >= half) {
          print "group", limit[1], key, count[key], open[key] + 0, time_wait[key] + 0, close_wait[key] + 0,
            syn_sent[key] + 0
        }
      }
      for (source in taken) {
        if (taken[source] >= half) {
          print "source", limit[1], source, taken[source], source_sockets[source], destinations[source],
            source_time_wait[source] + 0
        }
      }
    }'
}

# Prints a namespace's port range, and counts its ports if it has enough sockets.
read_namespace() {
  pid=$1 sockets=$2
  inside=$(nsenter -t "$pid" -n grep -sH '' $files)
  [ -n "$inside" ] || {
    report_inaccessible "$pid" "$pid"
    return 0
  }
  # on old kernels some of these sysctls are global, and visible only in the initial namespace
  limits=$({
    grep -sH '' $files
    printf '%s\n' "$inside"
  } | awk -F: -v pid="$pid" -v n="$sockets" '
    {
      key = $1
      sub(/.*\//, "", key)
      value[key] = $2
    }
    END {
      print ports_range(pid, value["ip_local_port_range"], value["ip_local_reserved_ports"], value["tcp_tw_reuse"],
        value["tcp_timestamps"], n)
    }'"$USABLE_RANGE")
  [ -n "$limits" ] || return 0
  echo "range $limits"
  set -- $limits
  usable_ports=$4 range_sockets=${7:?}
  [ $((range_sockets * 2)) -lt "$usable_ports" ] || count_ports "$@"
}
set -- $PLAN
while [ $# -ge 3 ]; do
  mode=$1
  shift
  if [ "$mode" = enter ]; then
    read_namespace "$@"
    shift 2
  else
    count_ports "$@"
    shift 7
  fi
done
:
