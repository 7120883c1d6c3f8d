# Prints the host's network sysctls, and selects the other namespaces that show signs of trouble.

function sysctl_net(   i, k, n, again, before, watched, suspect, word, path, errors) {
  split(SYSCTL_NET_ERROR_COUNTERS, errors)
  for (k = 1; k <= LINES; k++) {
    split(CARRIED[k], word)
    if (word[1] == "watched") watched = 1
    if (word[1] == "sent") before[word[2]] = word[3]
    if (word[1] == "waiting" || word[1] == "troubled") suspect[word[2]] = 1
  }
  if (SAMPLE == 1) carry("watched")
  for (i = 1; i <= SPACES; i++) if (i != OWN) {
    if (SAMPLE == 1 && sysctl_net_amiss(i, errors)) carry("troubled " ID[i])
    if (is_idle(i) && watched && !(ID[i] in suspect)) continue
    again = counter(net(i, "snmp"), "Tcp", "RetransSegs") + 0
    if (SAMPLE == 1) { if (again > 0) carry("sent " ID[i] " " again); continue }
    if (!watched || again > before[ID[i]] + 0 || ID[i] in suspect || sysctl_net_amiss(i, errors)) ask(ID[i] " " PID[i])
  }
  if (!OWN) return
  say("in " ID[OWN])
  n = split(SYSCTL_NET_PATHS " " ENVIRON["sysctl_path"], path)
  for (k = 1; k <= n; k++) if (ROWS[path[k]]) say(path[k] ":" ROW[path[k], 1])
}
function sysctl_net_amiss(i, errors,   k, path) {
  path = net(i, "netstat")
  for (k in errors) if (counter(path, "TcpExt", errors[k]) > 0) return 1
  if (counter(net(i, "snmp"), "Udp", "RcvbufErrors") + counter6(net(i, "snmp6"), "Udp6RcvbufErrors") > 0) return 1
  return tcp4_sockets(i) + sockets_of(i, "TCP", "tw") >= SYSCTL_NET_MANY_SOCKETS
}
