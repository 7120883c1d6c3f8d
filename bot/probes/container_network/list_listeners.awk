# Prints `listener PID ADDRESS:PORT` for the TCP listeners in the namespace of each of `pids`, and then `listed PID`.
#
# That line is missing if the process has exited, or if there are more than `most` listeners.

# Prints the listeners in a TCP table, and returns the number of rows read.
function print_listeners(pid, file,   line, word, rows) {
  # Listeners come first.
  while ((getline line <file) > 0 && split(line, word) && (!rows++ || word[4] == "0A") && rows <= most) {
    if (rows > 1) print "listener " pid " " word[2]
  }
  close(file)
  return rows
}
BEGIN {
  count = split(pids, pid, " ")
  for (k = 1; k <= count; k++) {
    rows6 = print_listeners(pid[k], "/proc/" pid[k] "/net/tcp6")
    rows = print_listeners(pid[k], "/proc/" pid[k] "/net/tcp")
    if (rows && rows <= most && rows6 <= most) print "listed " pid[k]
  }
}
