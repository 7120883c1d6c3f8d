# Reads the output of `list_descriptors`, an empty line and the output of `ss -e`, and names each socket's processes.
#
# The owner is the holder with the lowest pid, usually the parent of the others. It is the last in the list.

# Stores a process as a socket's owner, or as one of its other holders.
function add_holder(inode, pid) {
  if (latest[inode] == pid) return
  latest[inode] = pid
  if (!(inode in owner)) {
    owner[inode] = pid
    return
  }
  if (pid < owner[inode]) {
    other = owner[inode]
    owner[inode] = pid
  } else {
    other = pid
  }
  if (count[inode]++ < MAX_HOLDERS) others[inode] = others[inode] other ","
}
!in_rows {
  if ($0 == "") in_rows = 1
  else if ($3 ~ /^socket:\[[0-9]+\]$/) add_holder(substr($3, 9, length($3) - 9), $1 + 0)
  next
}
# The first match is the real one, because the cgroup follows it.
match($0, / ino:[0-9]+/) && (inode = substr($0, RSTART + 5, RLENGTH - 5)) in owner {
  $0 = substr($0, 1, RSTART) "owner:" owner[inode] " holders:" others[inode] owner[inode] substr($0, RSTART)
}
{ print }
