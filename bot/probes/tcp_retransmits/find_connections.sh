# Prints the retransmitting connections, and pings their peers to detect an MTU black hole.

# Sends two pings, and prints an "echo" line with the status. One reply counts as reachable.
# Arguments: namespace, address, size of the packet with its headers.
ping_peer() {
  namespace=$1 address=$2 packet_size=$3
  family=-4
  header_size=28
  case $address in
    *:*)
      family=-6
      header_size=48
      ;;
  esac
  output=$($enter ping $family -n -q -c 2 -i 0.3 -W 1 -M 'do' -s $((packet_size - header_size)) "$address" 2>&1)
  status=$?
  case $output in
    *'essage too long'*) status=2 ;;
    *transmitted*) ;;
    *) status=2 ;;
  esac
  echo "echo $namespace $address $packet_size $status"
}
# shellcheck disable=SC2086 # split into words on purpose
set -- $PLAN
while [ $# -ge 2 ]; do
  namespace=$1 pid=$2
  enter="nsenter -t $pid -n"
  [ "$namespace" != "$NETNS_SELF" ] || enter=
  if rows=$($enter ss -tino state connected); then
    expect_output ss "$rows" '*Recv-Q*' || exit
  else
    report_inaccessible "$namespace" "$pid" || exit 1
    rows=
  fi
  rows=$(printf '%s\n' "$rows" | awk -v id="$namespace" -v shown="$MAX_SHOWN" "$PARSE_SOCKETS")
  printf '%s\n' "$rows"
  # established, with at least three retransmissions and more than one segment queued
  for path in $(printf '%s\n' "$rows" | awk '
    {
      state = $3
      send_queue = $4
      retransmissions = $7
      mss = $9
      mtu = $10
    }
    $1 == "row" && state == "ESTAB" && retransmissions >= 3 && send_queue >= mss && mss > 0 && mtu >= 576 {
      peer = $6
      sub(/:[0-9]+$/, "", peer)
      gsub(/[][]/, "", peer)
      sub(/^::ffff:/, "", peer)
      if (!((peer) in seen) && printed++ < 3) {
        seen[peer] = 1
        print peer "," mtu
      }
    }'); do
    command -v ping >/dev/null || {
      echo "echo $namespace ${path%,*} ${path#*,} 127"
      continue
    }
    ping_peer "$namespace" "${path%,*}" "${path#*,}" &
    ping_peer "$namespace" "${path%,*}" 84 &
  done
  wait
  shift 2
done
:
