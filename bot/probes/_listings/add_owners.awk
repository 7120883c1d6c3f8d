# Reads the output of list_all_descriptors, a line "listeners" and the output of `ss -tne` and `ss -xn` in each
# namespace.
#
# Prints "listens WAITING BACKLOG ADDRESS INODE PID" for each listener, or "listens-unix". The owner is the holder with
# the lowest pid, usually the parent of the others. systemd keeps a copy of an activated socket, so pid 1 counts
# last.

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
$1 == "in" || $1 == "unread" || $1 == "unix" { print }
# The columns are type, waiting, backlog, name, inode, "*" and 0. A name may contain spaces.
$1 ~ /^u_(str|seq)$/ && NF >= 7 {
  waiting = $2
  backlog = $3
  name = $4
  inode = $(NF - 2)
  for (i = 5; i < NF - 2; i++) name = name "?" $i
  print "listens-unix", waiting, backlog, name, inode, (inode in owner ? owner[inode] : 0)
}
$1 ~ /^[0-9]+$/ {
  waiting = $1
  backlog = $2
  address = $3
  # The first match is the real one, because the cgroup follows it.
  inode = match($0, / ino:[0-9]+/) ? substr($0, RSTART + 5, RLENGTH - 5) : 0
  print "listens", waiting, backlog, address, inode, (inode in owner ? owner[inode] : 0)
}
