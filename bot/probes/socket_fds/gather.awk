# Selects the descriptor tables and namespaces to read.
#
# Kernels before 6.2 do not report the sizes, so every table is read. `spare` is the number of TCP sockets in no list.

# Requests the tables to read "now" and "later", and passes on each namespace's socket counts.
function socket_fds(   i, k, pid_count, pid, size, has_sizes, path, first_tables, deferred_tables, unread, inuse,
    alloc, closed, example_pids, leaders, count, closed_count, space_at, leader_count, tcp_count, open_count) {
  processes()
  # processes that this user may not inspect; kernel threads have no descriptors
  pid_count = split(ENVIRON["NETNS_CLOSED"], closed)
  for (i = 1; i <= pid_count; i++) {
    pid = closed[i]
    if (pid in AFTER && !socket_fds_is_kernel_thread(pid)) {
      if (++closed_count <= 3) example_pids = example_pids " " pid
    }
  }
  if (closed_count) ask("closed " closed_count example_pids)
  path = "/proc/sizes"
  for (k = 1; k <= ROWS[path]; k++) {
    space_at = index(ROW[path, k], " ")
    pid = substr(ROW[path, k], space_at + 7) + 0
    size[pid] = substr(ROW[path, k], 1, space_at - 1) + 0
    if (size[pid] > 0) has_sizes = 1
  }
  for (pid in size) {
    if (size[pid] > SOCKET_FDS_HUGE) ask("huge /proc/" pid "/fd " size[pid])
    if (!has_sizes || size[pid] > SOCKET_FDS_LARGE) {
      first_tables = first_tables " /proc/" pid "/fd"
    } else if (size[pid] && socket_fds_is_session_leader(pid)) {
      leaders[size[pid]] = leaders[size[pid]] " /proc/" pid "/fd"
      count[size[pid]]++
    } else {
      unread += size[pid] > 0
    }
  }
  # only the largest processes are reported, so the smallest leaders are read only to find an owner
  leader_count = 0
  for (k = SOCKET_FDS_LARGE; k; k--) {
    if ((leader_count += count[k]) <= SOCKET_FDS_SHOWN) {
      first_tables = first_tables leaders[k]
    } else {
      deferred_tables = deferred_tables leaders[k]
      unread += count[k]
    }
  }
  ask("now" first_tables)
  ask("later" deferred_tables)
  ask("unwalked " unread + 0)
  for (i = 1; i <= SPACES; i++) {
    tcp_count = tcp4_sockets(i) + tcp6_sockets(i)
    inuse += tcp_count
    if (tcp_count) ask("tcp " ID[i] " " PID[i] " " tcp_count)
    path = net(i, "snmp")
    open_count = counter(path, "Tcp", "ActiveOpens") + counter(path, "Tcp", "PassiveOpens")
    if (file_text(path) != "") {
      ask("ended " ID[i] " " (open_count - counter(path, "Tcp", "CurrEstab")) " " \
        (counter(path, "Tcp", "EstabResets") + counter(path, "Tcp", "AttemptFails")))
    }
  }
  alloc = sockets_of(OWN ? OWN : 1, "TCP", "alloc")
  ask("spare " (alloc > inuse ? alloc - inuse : 0))
}

# Returns whether a process has the flag PF_KTHREAD.
function socket_fds_is_kernel_thread(pid,   word, flags) {
  split(AFTER[pid], word)
  flags = word[7]
  return int(flags / 2097152) % 2
}

# Returns whether a process leads its session.
function socket_fds_is_session_leader(pid,   word, session) {
  split(substr(AFTER[pid], 1, 40), word)
  session = word[4]
  return session == pid
}
