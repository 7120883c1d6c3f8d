# Reads the output of list_all_descriptors, a line "listeners" and the output of `ss -tne` in each namespace.
#
# Prints "listens WAITING BACKLOG ADDRESS INODE PID" for each listener. The owner is the holder with the lowest pid,
# usually the parent of the others. systemd keeps a copy of an activated socket, so pid 1 counts last.

!in_listeners {
  if (length($0) < 32) next
  if (substr($0, 33, 8) != "socket:[") {
    in_listeners = $1 == "listeners"
    next
  }
  pid = substr($0, 7, 10) + 0
  inode = substr($0, 41, length($0) - 41)
  if (!(inode in owner) || owner[inode] == 1 || (pid > 1 && pid < owner[inode])) owner[inode] = pid
  next
}
$1 == "in" || $1 == "unread" { print }
$1 ~ /^[0-9]+$/ {
  # The first match is the real one, because the cgroup follows it.
  inode = match($0, / ino:[0-9]+/) ? substr($0, RSTART + 5, RLENGTH - 5) : 0
  print "listens", $1, $2, $3, inode, (inode in owner ? owner[inode] : 0)
}
