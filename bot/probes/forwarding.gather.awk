# Selects the namespaces that may be dropping packets because forwarding is off.
#
# One other namespace with a gateway is enough to select a namespace, so `routes` only carries the first two.

function forwarding(   i, k, path, word, strays, before, closed, guest, guests) {
  spaces()
  for (k = 1; k <= LINES; k++) {
    split(CARRIED[k], word)
    if (word[1] == "strays") before[word[2]] = word[3]
    if (word[1] == "gateway") { guest[word[2]] = 1; guests++ }
  }
  for (i = 1; i <= SPACES; i++) {
    path = net(i, "snmp"); strays = before[ID[i]] + 0
    if (!is_idle(i)) strays = counter(path, "Ip", "InAddrErrors") + counter6(net(i, "snmp6"), "Ip6InAddrErrors")
    if (SAMPLE == 1) { if (strays > 0) carry("strays " ID[i] " " strays); continue }
    closed = (strays > 0 || i == OWN) && guests > (ID[i] in guest) && counter(path, "Ip", "Forwarding") == 2
    if (closed || strays > before[ID[i]] + 0) ask(ID[i] " " PID[i])
  }
}
