# Prints the retransmitting connections, and pings their peers to detect an MTU black hole.

# sends two pings of each size; one reply counts as reachable
echo_of() { # namespace, address, size of the packet with its headers
  family=-4; head=28; case $2 in *:*) family=-6; head=48 ;; esac
  said=$($enter ping $family -n -q -c 2 -i 0.3 -W 1 -M 'do' -s $(( $3 - head )) "$2" 2>&1); status=$?
  case $said in *'essage too long'*) status=2 ;; *transmitted*) ;; *) status=2 ;; esac
  echo "echo $1 $2 $3 $status"
}
# shellcheck disable=SC2086 # split into words on purpose
set -- $PLAN
while [ $# -ge 2 ]; do
  enter="nsenter -t $2 -n"; [ "$1" != "$NETNS_SELF" ] || enter=
  rows=$($enter ss -tino state connected) || {
    barred "$1" "$2" || exit 1
    rows=
  }
  rows=$(printf '%s\n' "$rows" | awk -v id="$1" -v shown="$MAX_SHOWN" "$PARSE_SOCKETS")
  printf '%s\n' "$rows"
  # established, with at least three retransmissions and more than one segment queued
  for path in $(printf '%s\n' "$rows" | awk '
    $1 == "row" && $3 == "ESTAB" && $7 >= 3 && $4 >= $9 && $9 > 0 && $10 >= 576 {
      peer = $6; sub(/:[0-9]+$/, "", peer); gsub(/[][]/, "", peer); sub(/^::ffff:/, "", peer)
      if (!((peer) in told) && n++ < 3) { told[peer] = 1; print peer "," $10 }
    }'); do
    command -v ping >/dev/null || { echo "echo $1 ${path%,*} ${path#*,} 127"; continue; }
    echo_of "$1" "${path%,*}" "${path#*,}" &
    echo_of "$1" "${path%,*}" 84 &
  done
  wait
  shift 2
done
:
