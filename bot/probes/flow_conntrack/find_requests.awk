# Reads the output of list_conntrack, and prints "found" if an entry of `protocol` expects replies for `client`.
# Otherwise it prints "absent", or "unread" if entries may be missing.

# Returns the destination of the reply direction, which is the last one in an entry.
function reply_destination(entry) {
  sub(/.* dst=/, "", entry)
  sub(/ .*/, "", entry)
  return entry
}

!/ dst=/ {
  is_incomplete = 1
  next
}
# A completed handshake says nothing about the connections that are failing: it may predate a change of the routes.
protocol == "tcp" && /\[ASSURED\]/ { next }
index(" " $0, " " protocol " ") && hexadecimal(reply_destination($0)) == hexadecimal(client) { is_found = 1 }

END {
  if (is_found) print "found"
  else print (is_incomplete ? "unread" : "absent")
}
