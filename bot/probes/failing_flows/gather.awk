# Selects the namespaces whose counters suggest that traffic is failing, and says what to read in each.

function failing_flows(   i, k, now, before, word, was, grew, silent, queued, what, pass, open, aborts, early, serving,
    swallowed, guests) {
  for (k = 1; k <= LINES; k++) {
    split(CARRIED[k], word)
    if (word[1] == "traffic") before[word[2]] = word[3]
    if (word[1] == "unacknowledged") silent[word[2]] = 1
    if (word[1] == "waiting") queued[word[2]] = 1
    if (word[1] == "swallowed") swallowed = 1
    if (word[1] == "gateway" && word[2] != ID[OWN]) guests = 1
  }
  for (i = 1; i <= SPACES; i++) {
    if (is_idle(i) && !(ID[i] in silent || ID[i] in queued)) continue
    now = failing_flows_counters(i)
    if (SAMPLE == 1) {
      if (now ~ /[1-9]/ && (i == OWN || failing_flows_kept++ < FAILING_FLOWS_MAX_COMPARED)) carry("traffic " ID[i] " " now)
      continue
    }
    split(now, word, ","); split(before[ID[i]], was, ",")
    for (k = 1; k <= 13; k++) grew[k] = word[k] - was[k]
    open = counter(net(i, "snmp"), "Tcp", "CurrEstab") + 0
    # a server that closes most new connections with their request unread
    aborts = grew[4] >= 3 && grew[9] >= 0.8 * grew[4] && open >= 10
    # a server that resets many of its new connections, or closes them first and sends nothing but the FIN;
    # each outgoing connection accounts for a request and a FIN
    early = grew[4] >= 3 && (grew[9] >= 2 && 4 * grew[9] >= grew[4] ||
      2 * (grew[9] + grew[11]) >= grew[4] && (10 * grew[9] >= grew[4] || grew[12] - 2 * grew[13] < 1.5 * grew[4]))
    what[i] = (grew[1] > 0 || ID[i] in silent ? "+timeouts" : "") (grew[2] > 0 ? "+handshakes" : "") \
      (grew[3] >= 3 ? "+errors" : "") (aborts ? "+aborts" : "") (early ? "+early" : "") \
      (grew[10] >= 5 ? "+closed" : "") (i == OWN && grew[8] >= 3 ? "+forwarded" : "") \
      (grew[6] > 2 * grew[7] && failing_flows_find(i, "udp", ":0035 01 ") ? "+dns" : "")
    if (what[i] == "" && (ID[i] in queued || grew[5] >= 300 && open && open <= FAILING_FLOWS_MAX_ROUTINE ||
      grew[4] > 0 && open && failing_flows_find(i, "tcp", " 0A [0-9A-F]+:0*[1-9A-F]"))) what[i] = "-busy"
    if (what[i] ~ /^[+](forwarded|closed)$/ && ID[i] in queued) what[i] = what[i] "-busy"
    if (i == OWN && swallowed) what[i] = "+swallowed" what[i]
    # a host that forwards for its own containers has their sockets as evidence
    if (what[i] ~ /forwarded/ && !guests && file_text("/proc/sys/net/netfilter/nf_conntrack_count") !~ /[1-9]/)
      what[i] = what[i] "+untracked"
    if (grew[4] >= 3 || grew[7] >= 3 || grew[3] >= 3) serving = 1
    if (what[i] != "" && open > FAILING_FLOWS_MAX_OPEN) what[i] = what[i] "+crowded"
  }
  if (SAMPLE == 1) return
  say("read " SPACES)
  if (OWN && counter(net(OWN, "snmp"), "Tcp", "ActiveOpens") > 0) {
    failing_flows_list_used(net(OWN, "tcp"))
    if (tcp6_sockets(OWN)) failing_flows_list_used(net(OWN, "tcp6"))
  }
  if (serving) ask("0 0 logs")
  else say("idle")
  # namespaces with errors come before those that are only busy
  for (pass = 1; pass <= 2; pass++) for (i = 1; i <= SPACES; i++) if (substr(what[i], 1, 1) == substr("+-", pass, 1)) {
    if (failing_flows_asked++ < FAILING_FLOWS_MAX_ENTERED) ask(ID[i] " " PID[i] " " what[i])
    else if (pass == 1) say("skipped " ID[i] " namespaces")
  }
}
function failing_flows_counters(i,   snmp, ext, six, timeouts, handshakes, errors, aborts, opens, segments, sent,
    received, on, waits, data, connects, closed) {
  ext = net(i, "netstat"); timeouts = counter(ext, "TcpExt", "TCPTimeouts")
  handshakes = counter(ext, "TcpExt", "TCPSynRetrans")
  # resets that a program caused by closing its own socket are routine
  aborts = counter(ext, "TcpExt", "TCPAbortOnData") + counter(ext, "TcpExt", "TCPAbortOnClose")
  errors = counter(ext, "TcpExt", "ListenDrops") - counter(ext, "TcpExt", "ListenOverflows") - aborts
  waits = counter(ext, "TcpExt", "TW"); data = counter(ext, "TcpExt", "TCPOrigDataSent")
  snmp = net(i, "snmp"); six = net(i, "snmp6")
  errors += counter(snmp, "Tcp", "AttemptFails") + counter(snmp, "Tcp", "EstabResets") + counter(snmp, "Tcp", "OutRsts")
  opens = counter(snmp, "Tcp", "PassiveOpens"); segments = counter(snmp, "Tcp", "InSegs") + counter(snmp, "Tcp", "OutSegs")
  connects = counter(snmp, "Tcp", "ActiveOpens")
  closed = counter(snmp, "Udp", "NoPorts") + counter6(six, "Udp6NoPorts")
  sent = counter(snmp, "Udp", "OutDatagrams") + counter6(six, "Udp6OutDatagrams")
  received = counter(snmp, "Udp", "InDatagrams") + counter6(six, "Udp6InDatagrams")
  on = i == OWN ? counter(snmp, "Ip", "ForwDatagrams") + counter6(six, "Ip6OutForwDatagrams") : 0
  return timeouts "," handshakes "," errors "," opens "," segments "," sent "," received "," on "," aborts "," \
    closed "," waits "," data "," connects
}
# The servers with an established or recently closed connection. Ports from 32768 up belong to clients.
function failing_flows_list_used(path,   line, word, rows, listens, told) {
  while (rows++ < FAILING_FLOWS_MAX_ROWS && (getline line <path) > 0) {
    if (line !~ / 0A [0-9A-F]+:|:[0-7][0-9A-F][0-9A-F][0-9A-F] 0[16] /) continue
    split(line, word); sub(/.*:/, "", word[2])
    if (word[4] == "0A") listens[word[2]] = 1
    else if (!(word[2] in listens) && !told[word[3]]++ && failing_flows_used++ < FAILING_FLOWS_MAX_USED) say("uses " word[3])
  }
  close(path)
}
function failing_flows_find(i, table, pattern,   k, path, line, rows, found) { # for TCP, only among the listeners
  for (k = 0; k < 2 && !found; k++) {
    path = net(i, table (k ? "6" : ""))
    for (rows = 0; rows < 2000 && !found && (getline line <path) > 0; rows++) {
      if (table == "tcp" && rows && line !~ / 0A [0-9A-F]+:/) break
      found = line ~ pattern
    }
    close(path)
  }
  return found
}
