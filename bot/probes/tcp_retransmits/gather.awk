# Selects the namespaces that are retransmitting.
#
# A hanging connection retransmits more and more rarely, so one retransmission is enough to enter the namespace. With
# more than 2000 connections it takes three, because listing them is expensive.

# Requests "NAMESPACE PID" for each selected namespace.
function tcp_retransmits(   i, path, retransmitted, before, open) {
  spaces()
  index_records("resent", before)
  for (i = 1; i <= SPACES; i++) {
    if (!is_idle(i)) {
      path = net(i, "snmp")
      retransmitted = counter(path, "Tcp", "RetransSegs") + 0
      if (SAMPLE == 1) {
        if (retransmitted > 0) carry("resent " ID[i] " " retransmitted)
        continue
      }
      open = counter(path, "Tcp", "CurrEstab")
      if (retransmitted - before[ID[i]] >= (open > 2000 ? 3 : 1) || i == OWN && retransmitted && open <= 2000 && \
          tcp_retransmits_has_stalled(i, open)) {
        ask(ID[i] " " PID[i])
      }
    }
  }
}

# Returns whether a connection has had at least three retransmissions.
function tcp_retransmits_has_stalled(i, open,   k, path, line, word, found, timer, retransmits) {
  for (k = 0; k < 2 && open > 0 && !found; k++) {
    # slow, so skip IPv6 if IPv4 had all the connections
    path = net(i, k ? "tcp6" : "tcp")
    while (!found && (getline line <path) > 0) {
      if (line ~ / 01 [0-9A-F]+:[0-9A-F]+ 0/) {
        open--
        split(line, word)
        timer = word[6]
        retransmits = word[7]
        found = timer ~ /^01:/ && retransmits >= "00000003"
      }
    }
    close(path)
  }
  return found
}
