# Prints socket counts and memory, and selects namespaces if TCP memory is near its pressure threshold.
#
# The page size is computed from a process's size in kilobytes and in pages.

# Prints "PATH:LINE" for each namespace, and requests "NAMESPACE PID" near memory pressure.
function sockstat(   i, used, listed, pressure, threshold_of) {
  spaces()
  if (index_records("pressure", threshold_of)) pressure = threshold_of["x"]
  for (i = 1; i <= SPACES; i++) {
    if (is_idle(i)) {
      say("idle " ID[i])
      continue
    }
    sockstat_print(net(i, "sockstat"))
    if (!has_only_tcp4(i)) sockstat_print(net(i, "sockstat6"))
    used = all_sockets(i)
    if (used && sockstat_is_accounted(i)) listed = used
    else listed = sockstat_listed(i)
    if (listed == "") continue
    say(net(i, "protocols") ":sockets: listed " listed)
    if (SAMPLE == 1 && used - listed > SOCKSTAT_MIN_UNLISTED && used - listed > 0.3 * used) {
      carry("adrift " ID[i] " " PID[i])
      carry("unlisted " ID[i] " " used - listed)
    }
  }
  if (SAMPLE == 1) {
    sockstat_print_limits()
    return
  }
  if (pressure != "" && sockets_of(OWN ? OWN : 1, "TCP", "mem") * 100 > pressure * SOCKSTAT_NEAR_PERCENT) {
    for (i = 1; i <= SPACES; i++) {
      if (tcp4_sockets(i) + tcp6_sockets(i)) ask(ID[i] " " PID[i])
    }
  }
}

# Prints the socket, TCP and UDP lines of a file.
function sockstat_print(path,   k, line_count, line) {
  line_count = split(file_text(path), line, "\n")
  for (k = 1; k <= line_count; k++) {
    if (line[k] ~ /^(sockets|TCP6?|UDP6?):/) say(path ":" line[k])
  }
}

# Returns whether the files that other probes read too account for every socket.
function sockstat_is_accounted(i,   unix, line) {
  if (has_only_tcp(i)) return 1
  if (SAMPLE > 1 || short_unix_table(i) == "") return 0
  unix = split(short_unix_table(i), line, "\n") - 3 # without the header, and the empty parts at both ends
  return all_sockets(i) == tcp4_sockets(i) + tcp6_sockets(i) + sockets_of(i, "UDP", "inuse") + unix
}

# Returns the number of sockets in the protocols' tables, or "" if it cannot be read.
function sockstat_listed(i,   k, line_count, line, word, socket_count, listed) {
  line_count = split(file_text(net(i, "protocols")), line, "\n")
  for (k = 1; k <= line_count; k++) {
    split(substr(line[k], 1, 50), word)
    socket_count = word[3] + 0
    if (socket_count > 0) listed += socket_count
  }
  return line_count ? listed + 0 : ""
}

# Prints the host's memory, TCP limits, kernel version and page size.
function sockstat_print_limits(   k, file_count, directory, file, path, word, size) {
  path = "/proc/meminfo"
  for (k = 1; k <= ROWS[path]; k++) {
    if (ROW[path, k] ~ /^Mem(Total|Available): /) say(path ":" ROW[path, k])
  }
  directory = "/proc/sys/net/ipv4/"
  file_count = split("tcp_rmem tcp_mem udp_mem tcp_max_orphans", file)
  for (k = 1; k <= file_count; k++) {
    if (ROWS[directory file[k]]) say(directory file[k] ":" ROW[directory file[k], 1])
  }
  if (split(ROW[directory "tcp_mem", 1], word) == 3) carry("pressure x " word[2])
  if (match(ROW["/proc/sys/kernel/osrelease", 1], /^[0-9.]+/)) {
    say("kernel " substr(ROW["/proc/sys/kernel/osrelease", 1], 1, RLENGTH))
  }
  path = "/proc/self/status"
  for (k = 1; k <= ROWS[path]; k++) {
    if (split(ROW[path, k], word) && word[1] == "VmSize:") size = word[2]
  }
  split(ROW["/proc/self/statm", 1], word)
  say("page " size " " word[1])
}
