# Compares the connections, routes and addresses before and after the line "---", and fails if working traffic broke.

# Adds a broken "SOURCE PEER" pair to the message, once.
function report(pair, reason,   endpoints) {
  if (pair in REPORTED) return
  REPORTED[pair] = 1
  split(pair, endpoints, " ")
  if (++broken_count > 3) return
  if (broken_count > 1) message = message "; "
  if (pair in LOGIN) message = message "the SSH session from "
  message = message endpoints[2] " " reason
}

$0 == "---" { is_after = 1 }
# The rows are "address ADDRESS", "route SOURCE PEER INTERFACE [GATEWAY]" and
# "connection SOURCE PEER SOURCE_PORT PEER_PORT ROLE STATE BYTES_ACKED".
{
  pair = $2 " " $3
  socket = pair " " $4 " " $5
}
$1 == "address" {
  if (is_after) HAS_ADDRESS[$2] = 1
  else HAD_ADDRESS[$2] = 1
}
$1 == "route" && !is_after {
  OLD_ROUTE[pair] = $4 " " $5
  OLD_DEVICE[pair] = $4
}
$1 == "route" && is_after {
  NEW_ROUTE[pair] = $4 " " $5
  NEW_DEVICE[pair] = $4
}
$1 == "connection" && !is_after && (scope == "check" || $6 == "login") {
  # The counter is kept as text, because a number would lose digits.
  ACKED[socket] = $8 ""
  if ($6 == "login") LOGIN[pair] = 1
}
$1 == "connection" && is_after && socket in ACKED {
  OPEN[pair] = $2
  if ($7 == "stalled") STALLED[pair] = 1
  if ($7 == "stalled" || $8 "" != ACKED[socket]) ACTIVE[pair] = 1
}

END {
  for (pair in OPEN) {
    if (pair in OLD_ROUTE) {
      if (!(pair in NEW_ROUTE)) {
        report(pair, "has no route")
      } else if (OPEN[pair] in HAD_ADDRESS && !(OPEN[pair] in HAS_ADDRESS)) {
        report(pair, "uses an address that is down")
      } else if (pair in LOGIN && NEW_DEVICE[pair] != OLD_DEVICE[pair]) {
        # An idle session would show no sign of being cut off.
        report(pair, "was moved off its interface")
      } else if (pair in ACTIVE) {
        path = PATH_OF[pair] = OLD_ROUTE[pair] " " NEW_ROUTE[pair]
        PEERS[path]++
        if (pair in STALLED) STALLS[path]++
      }
    }
  }
  for (pair in PATH_OF) {
    if (pair in STALLED) {
      path = PATH_OF[pair]
      if (pair in LOGIN || STALLS[path] * 100 >= PEERS[path] * STALLED_PERCENT) report(pair, "stopped responding")
    }
  }
  if (!broken_count) exit 0
  print "the change broke established connections: " \
    message (broken_count > 3 ? sprintf("; and %.0f more", broken_count - 3) : "")
  exit 1
}
