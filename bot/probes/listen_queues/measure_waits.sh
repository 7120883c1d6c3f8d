# Measures how long connections have been waiting in an accept queue.

# For each port with a queue in the first sample, prints how many still wait and for how long.
# Arguments: namespace, pid.
print_wait_times() {
  namespace=$1 pid=$2
  has_record "queue $namespace" || return 0
  open=$(awk '$1 == "Tcp:" { line = $10 } END { print line }' "/proc/$pid/net/snmp")
  [ "${open:-0}" -le "$MAX_OPEN_CONNECTIONS" ] || return 0
  read -r now rest </proc/uptime
  for_each_record "queue $namespace" echo | while read -r port first since; do
    # a connection that was not accepted has no inode, and has sent nothing since the handshake
    # shellcheck disable=SC2086,SC2154 # set by other parts of the program: enter, unprivileged
    $enter $unprivileged ss -tnei state established state close-wait "( sport = :$port )" </dev/null |
      awk -v port="$port" -v first="$first" -v since="$since" -v now="$now" "$REMOVE_NAMES"'
        # Returns a timer of the current row, or 0.
        function milliseconds_since(timer) {
          return match($0, " " timer ":[0-9]+") ? substr($0, RSTART + length(timer) + 2) + 0 : 0
        }
        /^[^ \t]/ { is_waiting = 0 }
        / ino:0( |$)/ {
          is_waiting = 1
          waiting_count++
        }
        is_waiting && / cwnd:/ {
          age = milliseconds_since("lastsnd")
          if (age > 3600000) age = milliseconds_since("lastack") # old kernels omit it with SYN cookies
          if (age > longest) longest = age
          if (age >= (now - since) * 1000) still_waiting++
        }
        END { printf "waits %d %d %.2f %d %d %.0f\n", port, first, now - since, waiting_count, still_waiting, longest }'
  done
}
