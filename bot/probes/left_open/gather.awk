# Selects the namespaces with waiting connections or data, and the processes that are short of descriptors.

# Requests "tcp|udp|unix NAMESPACE PID", "table PID LIMIT", and "recheck - -" if `socket_fds` found finished sockets.
# "listeners" replaces "tcp" in a namespace with too many connections to list.
function left_open(   i, before, had_queue, has_unix_server, records, entered, space) {
  if (SAMPLE == 1) {
    left_open_find_full_tables()
    if (!OWN) return
    left_open_has_backlog(OWN, "tcp", before)
    left_open_has_backlog(OWN, "udp", before)
    carry("backlog-listed")
    return
  }
  say("watched")
  if (has_record("left-open")) ask("recheck - -")
  for (i = read_records("fd-table", records); i; i--) ask("table " records[i])
  index_records("backlog", before)
  index_records("waiting", had_queue)
  index_records("unix-watch", has_unix_server)
  for (i = 1; i <= SPACES; i++) {
    # Unix sockets move no packet counter, so their namespace can look idle.
    if (is_idle(i) && !(ID[i] in had_queue || ID[i] in has_unix_server)) continue
    if (i != OWN && entered++ >= LEFT_OPEN_MAX_NAMESPACES && !(ID[i] in had_queue)) continue
    space = " " ID[i] " " PID[i]
    if (tcp4_sockets(i) + tcp6_sockets(i) > LEFT_OPEN_MAX_SOCKETS) {
      if (ID[i] in had_queue) ask("listeners" space)
    } else if (left_open_has_backlog(i, "tcp", before)) {
      ask("tcp" space)
    }
    if (has_only_tcp(i)) continue
    if (left_open_has_backlog(i, "udp", before)) ask("udp" space)
    # /proc/net/unix has no queue lengths, so any socket with a path is worth a listing
    if (all_sockets(i) <= LEFT_OPEN_MAX_SOCKETS && file_text(net(i, "unix")) ~ / [\/@]/) ask("unix" space)
  }
}

# Returns whether a socket of a protocol has a receive queue. In the host's own namespace, it must have had one in the
# first sample too, and a UDP socket must still be receiving, or have overflowed on a port that is not ephemeral: many
# programs never read a socket that they only send on.
# In the first sample, it writes the `backlog` records.
function left_open_has_backlog(i, protocol, before,   k, path, line, word, rows, state, found, tcp_state_code, queues,
    inode, drops, has_overflowed) {
  for (k = 0; k < 2; k++) {
    if (!sockets_of(i, toupper(protocol) (k ? 6 : ""), "inuse")) continue
    path = net(i, protocol (k ? 6 : ""))
    for (rows = 0; rows < LEFT_OPEN_MAX_ROWS && (getline line <path) > 0; rows++) {
      if (line ~ / [0-9A-F]+:00000000 0[0-9]:/ || split(line, word) < 13) continue
      tcp_state_code = word[4]
      queues = word[5]
      inode = word[10]
      drops = word[13] # only in the table of UDP
      # A FIN counts as one byte.
      if (inode !~ /^[1-9]/ || queues ~ /:00000001$/ && !is_listen_state(tcp_state_code)) continue
      state = protocol == "udp" ? queues ":" drops : "-"
      has_overflowed = drops > 0 && !left_open_is_ephemeral(word[2])
      if (SAMPLE == 1) {
        if (found++ < 100) carry("backlog " inode " " state)
      } else if (i != OWN || !has_record("backlog-listed")) {
        found = 1
      } else if (inode in before && (state == "-" || state != before[inode] || has_overflowed)) {
        found = 1
      }
    }
    close(path)
  }
  return found + 0
}

# Returns whether an address of /proc/net/udp has a port that `EphemeralPorts` classifies as ephemeral on the host.
function left_open_is_ephemeral(address,   bounds, port) {
  split(file_text("/proc/sys/net/ipv4/ip_local_port_range"), bounds)
  port = substr(address, length(address) - 3)
  if (port < sprintf("%04X", LEFT_OPEN_SERVICE_PORTS_END)) return 0
  return port >= sprintf("%04X", bounds[1]) && port <= sprintf("%04X", bounds[2])
}

# Writes the `fd-table` records, from the sizes that `socket_fds` asks for. Before Linux 6.2 these are 0, and the
# capacity of a table (FDSize) is an upper bound.
function left_open_find_full_tables(   k, word, has_sizes, size, pid, limit, found) {
  for (k = 1; k <= ROWS["/proc/sizes"] && !has_sizes; k++) has_sizes = ROW["/proc/sizes", k] !~ /^0 /
  for (k = 1; k <= ROWS["/proc/sizes"] && found < LEFT_OPEN_MAX_TABLES; k++) {
    split(ROW["/proc/sizes", k], word, /[^0-9]+/)
    pid = word[2]
    size = has_sizes ? word[1] + 0 : substr(file_row("/proc/" pid "/status", "FDSize:"), 9) + 0
    if (size <= (has_sizes ? 50 : 64)) continue
    limit = substr(file_row("/proc/" pid "/limits", "Max open files"), 15) + 0
    if (limit && size >= 0.85 * limit) {
      carry("fd-table " pid " " limit)
      found++
    }
  }
}
