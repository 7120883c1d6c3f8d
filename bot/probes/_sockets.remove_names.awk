# Begins a program that reads the output of `ss -e`, and removes the two fields whose text a user chooses from $0.
#
# The cgroup is dropped. The processes of `-p` become ` owner:PID holders:PID,…`, where the owner is the last holder.

# A process name has up to 15 characters, which may be quotes and line breaks. Its real end is the last one that fits,
# because the end of the next name is further away. With -e, the rest of a row always fills the window.
# ss cuts the field off at 64 KiB, possibly within a name, so a socket with that many holders gets no owner.
# Its names are still consumed, because their lines could otherwise pass for rows.
function replace_users(row, start,   rest, more, window, at, end, pid, pids, size) {
  rest = "," substr(row, start + 8); size = length(rest)
  while (substr(rest, 1, 3) == ",(\"") {
    rest = substr(rest, 4)
    while (length(rest) < 21 && (getline more) > 0) { rest = rest "?" more; size += length(more) + 1 }
    window = substr(rest, 1, 21); end = 0
    while ((at = index(substr(window, end + 1), "\",pid="))) end += at
    rest = substr(rest, end + 6); pid = rest + 0; pids = pids "," pid
    rest = substr(rest, index(rest, ")") + 1)
  }
  if (size > 60000) return substr(row, 1, start - 1)
  return substr(row, 1, start) "owner:" pid " holders:" substr(pids, 2) substr(rest, 2)
}
# The path of a cgroup has no line breaks. It is followed by the shutdown state, such as "<->".
function remove_cgroup(row, start,   rest) {
  rest = substr(row, start)
  return substr(row, 1, start - 1) (match(rest, /^.* [<-]-[>-]/) ? substr(rest, RLENGTH - 3) : "")
}
(name_start = index($0, " users:((\"")) && !index(substr($0, 1, name_start), " ino:") { $0 = replace_users($0, name_start) }
(name_start = index($0, " cgroup:")) { $0 = remove_cgroup($0, name_start) }
