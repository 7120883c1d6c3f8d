# Reads `ss -tnie` after add_holders, and prints "PID CONNECTIONS SECONDS" for each process that is not reading.

# Columns: state, Recv-Q, Send-Q, local address, peer address. A FIN counts as one byte.
/^[^ \t]/ {
  owner = $2 > 1 && match($0, /owner:[0-9]+ holders:/) ? substr($0, RSTART + 6, RLENGTH - 15) : ""
  next
}
owner != "" && match($0, / lastrcv:[0-9]+/) {
  seconds = substr($0, RSTART + 9, RLENGTH - 9) / 1000
  if (seconds < MIN_UNREAD_SECONDS) next
  connections[owner]++
  if (seconds > longest[owner]) longest[owner] = seconds
}
END {
  for (owner in connections) printf "%s %.0f %.0f\n", owner, connections[owner], longest[owner]
}
