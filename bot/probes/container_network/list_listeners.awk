# Prints `listener PID ADDRESS:PORT` for the TCP listeners in the namespace of each of `pids`, and then `listed PID`.
#
# That line is missing if the process has exited, or if there are more than `most` listeners.

# Prints the listeners in a TCP table, and returns their number, or -1 if it cannot be read.
function print_listeners(pid, file,   found, listeners, row, word, local_end) {
  found = read_tcp_listeners(file, most, listeners)
  for (row = 1; row <= found && row <= most; row++) {
    split(listeners[row], word)
    local_end = word[2]
    print "listener " pid " " local_end
  }
  return found
}
BEGIN {
  count = split(pids, pid, " ")
  for (k = 1; k <= count; k++) {
    count6 = print_listeners(pid[k], "/proc/" pid[k] "/net/tcp6")
    count4 = print_listeners(pid[k], "/proc/" pid[k] "/net/tcp")
    if (count4 >= 0 && count4 <= most && count6 <= most) print "listed " pid[k]
  }
}
