# Reads the output of `ss -tn state listening`, a line "events" and the output of `ss -tniE`.
#
# Prints "answered LOCAL PEER" for the first answered connection of each local address and port.

# Returns a number from a line of `ss -i`, which omits those that are 0.
function statistic(name) {
  return match($0, " " name ":[0-9]+") ? substr($0, RSTART + length(name) + 2, RLENGTH - length(name) - 2) + 0 : 0
}

# Returns the port of an endpoint.
function port_of(endpoint) {
  sub(/.*:/, "", endpoint)
  return endpoint
}

# Returns an endpoint without its interface, whose name a container chooses.
function without_interface(endpoint,   port) {
  port = port_of(endpoint)
  if (sub(/%.*/, "", endpoint)) return endpoint ":" port
  return endpoint
}

$0 == "events" {
  in_events = 1
  next
}
# The columns are waiting, backlog, local and peer.
!in_events {
  if ($1 ~ /^[0-9]+$/) listening[port_of($3)] = 1
  next
}
# The columns are state, Recv-Q, Send-Q, local and peer.
/^[^ \t]/ {
  local_end = without_interface($4)
  peer_end = without_interface($5)
  next
}
!(port_of(local_end) in listening) || local_end in printed || rows >= MAX_ROWS + 0 { next }
# A FIN counts as one byte. A connection that has been idle may be left over from before a restart.
statistic("bytes_received") > 1 && statistic("bytes_acked") > 1 && statistic("lastrcv") <= MAX_IDLE_MILLISECONDS + 0 {
  printed[local_end] = 1
  rows++
  print "answered", local_end, peer_end
}
