# Selects the namespaces that have unresolved neighbours.
#
# The host's own neighbour table is always read. Reading one makes the kernel walk the entries of all namespaces, so the
# others are only read if they ever sent an ICMP unreachable message.

function next_hops(   i, k, word, watched, before, pending, four, six) {
  spaces()
  for (k = 1; k <= LINES; k++) {
    split(CARRIED[k], word)
    if (word[1] == "unresolved") { watched = 1; before[word[2], word[3]] = pending[word[2]] = 1 }
    if (word[1] == "unreached") before[word[2]] = word[3]
  }
  if (SAMPLE == 1) carry("unresolved")
  for (i = 1; i <= SPACES; i++) if (!is_idle(i) || !watched || ID[i] in pending) {
    four = i == OWN || counter(net(i, "snmp"), "Icmp", "OutDestUnreachs") > 0 ? next_hops_four(i, before, watched) : ""
    six = counter6(net(i, "snmp6"), "Icmp6OutDestUnreachs") + 0
    if (SAMPLE == 1) { if (six > 0) carry("unreached " ID[i] " " six); continue }
    six = six > (i == OWN ? 0 : before[ID[i]] + 0)
    if (four != "" || six) ask(ID[i] " " PID[i] " " (four == "" ? "-" : four) " " (six ? "yes" : "-"))
  }
}
function next_hops_four(i, before, watched,   path, line, word, n, found) { # IPv4, unresolved in both samples
  path = net(i, "arp")
  while ((getline line <path) > 0) {
    split(line, word)
    if (word[3] != "0x0" || n++ >= 100) continue
    if (SAMPLE == 1) {
      # any user can create namespaces with unresolved entries, and $CARRY is shared by all probes
      if (i == OWN || next_hops_carried++ < NEXT_HOPS_MAX_CARRIED) carry("unresolved " ID[i] " " word[1])
    } else if (!watched || (ID[i], word[1]) in before) found = found "," word[1]
  }
  close(path)
  return substr(found, 2)
}
