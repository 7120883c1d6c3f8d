# Finds the network namespaces in which an application listens on a unix socket, and asks for them to be watched.

# Requests "unix-watch|unix-once NAMESPACE PID" for each namespace with a server.
function unix_queues(   i, k, found, asked, count, records) {
  if (SAMPLE == 1) {
    if (OWN && unix_queues_has_server(OWN)) {
      found++
      carry("unix-watch " ID[OWN] " " PID[OWN])
    }
    for (i = 1; i <= SPACES; i++) {
      if (i != OWN && !has_only_tcp(i) && unix_queues_has_server(i)) {
        if (found++ < UNIX_QUEUES_MAX_NAMESPACES) carry("unix-watch " ID[i] " " PID[i])
        else carry("unix-once " ID[i] " " PID[i])
      }
    }
  }
  # A sample that is run again after the batch failed carries its lines a second time.
  count = read_records("unix-watch", records)
  for (k = 1; k <= count; k++) {
    if (!asked["watch", records[k]]++) ask("unix-watch " records[k])
  }
  count = read_records("unix-once", records)
  for (k = 1; k <= count; k++) {
    if (!asked["once", records[k]]++) ask("unix-once " records[k])
  }
}

# Returns whether an application listens on a unix socket in a namespace.
# The sockets of systemd, D-Bus and container runtimes are on every host, and serve no application traffic.
function unix_queues_has_server(i,   path, line, word, found, flags, name) {
  if (short_unix_table(i) != "" && !index(short_unix_table(i), " 00010000 ")) return 0
  path = net(i, "unix")
  while (!found && (getline line <path) > 0) {
    if (index(line, " 00010000 ")) {
      # splitting every row is slow
      split(line, word)
      flags = word[4]
      name = word[8]
      found = flags == "00010000" && name != "" &&
        name !~ /^(\/var)?\/run\/(systemd|dbus|udev|user|lvm|containerd|docker|crio)|^\/var\/lib\/kubelet|^\/tmp\/(ssh-|\.X11)|^@/
    }
  }
  close(path)
  return found
}
