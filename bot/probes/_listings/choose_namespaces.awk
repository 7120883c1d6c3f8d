# Reads the lines of $members and the mount table, and prints each namespace with the file through which to enter it.

NF == 2 && $1 == "self" { own = $2 }
NF == 2 && $1 != "self" && $2 != "-" && (!($2 in lowest_pid) || $1 + 0 < lowest_pid[$2]) { lowest_pid[$2] = $1 + 0 }
{
  mount_root = $4
  mount_point = $5
}
mount_root ~ /^net:\[[0-9]+\]$/ {
  id = substr(mount_root, 6, length(mount_root) - 6)
  # Only root can write these directories. Elsewhere, a user may be able to replace a part of the path.
  if (mount_point ~ /^(\/var)?\/run\/(docker\/)?netns\/[A-Za-z0-9_.:@+-]+$/) file[id] = mount_point
  else if (!(id in file)) file[id] = "-"
}
END {
  for (id in lowest_pid) file[id] = "/proc/" lowest_pid[id] "/ns/net"
  print own, "self"
  for (id in file) {
    if (id != own) print id, file[id]
  }
}
