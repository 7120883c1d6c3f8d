# Selects the namespaces whose listeners are worth reading.

function listen_queues(   i, k, id, word, before, again, four, six, made, open, reset, most, drops, never, path, n,
    used, families) {
  for (k = 1; k <= LINES; k++) {
    split(CARRIED[k], word)
    if (word[1] == "drops") before[word[2]] = word[3]
    if (word[1] == "waiting") again[word[2]] = 1
  }
  for (i = 1; i <= SPACES; i++) {
    id = ID[i]; path = net(i, "netstat")
    if (is_idle(i) && !(id in again)) continue
    drops = counter(path, "TcpExt", "ListenOverflows") "/" counter(path, "TcpExt", "ListenDrops")
    never = drops == "0/0"
    if (SAMPLE > 1) {
      if (id in again || (id in before ? before[id] : "0/0") != drops) ask((never ? "peep " : "enter ") id " " PID[i])
      continue
    }
    if (!never) carry("drops " id " " drops)
    four = tcp4_sockets(i); six = tcp6_sockets(i)
    if (!(four + six)) continue
    used = "\nused " id " " four + six
    if (i == OWN || LISTEN_QUEUES_MAX_IGNORED < 0) { ask((never ? "peep " : "enter ") id " " PID[i] used); continue }
    # a queue that overflows in bursts may be empty right now, and only this sample is used to look up owners
    if (!never && ++n <= LISTEN_QUEUES_MAX_WITH_DROPS) { ask("enter " id " " PID[i] used); continue }
    # queued connections are passive opens that are established or were reset, so these counters bound the queue
    path = net(i, "snmp"); made = counter(path, "Tcp", "PassiveOpens")
    open = counter(path, "Tcp", "CurrEstab"); reset = counter(path, "Tcp", "EstabResets")
    most = LISTEN_QUEUES_MAX_IGNORED + 1
    if (open != "" && reset != "") most = open + reset
    if (made != "" && made < most) most = made
    if (most <= LISTEN_QUEUES_MAX_IGNORED && never) continue
    # the queue length worth reporting: a single connection if the namespace has had drops
    k = never ? LISTEN_QUEUES_MAX_IGNORED + 1 : 1
    families = (four && four + reset > k ? "4" : "") (six && six + reset > k ? "6" : "")
    # every listener is a socket that is not established
    ask("wait" families (open != "" && four + six - open == 1 ? "-single" : "") ":" k " " id " " PID[i])
  }
}
