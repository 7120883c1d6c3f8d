# Selects the namespaces whose listeners are worth reading.

# Requests "MODE NAMESPACE PID". The modes "enter" and "brief" run ss, and "wait…:N" first scans the TCP tables for a
# queue of N. "used NAMESPACE COUNT" gives the number of TCP sockets.
function listen_queues(   i, min_queued, id, before, had_queue, tcp4, tcp6, passive_opens, open, reset, max_queued,
    drops, no_drops, path, entered_count, used_line, families) {
  index_records("drops", before)
  index_records("waiting", had_queue)
  for (i = 1; i <= SPACES; i++) {
    id = ID[i]
    path = net(i, "netstat")
    if (is_idle(i) && !(id in had_queue)) continue
    drops = counter(path, "TcpExt", "ListenOverflows") "/" counter(path, "TcpExt", "ListenDrops")
    no_drops = drops == "0/0"
    if (SAMPLE > 1) {
      if (id in had_queue || (id in before ? before[id] : "0/0") != drops) {
        ask((no_drops ? "brief " : "enter ") id " " PID[i])
      }
      continue
    }
    if (!no_drops) carry("drops " id " " drops)
    tcp4 = tcp4_sockets(i)
    tcp6 = tcp6_sockets(i)
    if (!(tcp4 + tcp6)) continue
    used_line = "\nused " id " " tcp4 + tcp6
    if (i == OWN || LISTEN_QUEUES_MAX_IGNORED < 0) {
      ask((no_drops ? "brief " : "enter ") id " " PID[i] used_line)
      continue
    }
    # a queue that overflows in bursts may be empty right now, and only this sample is used to look up owners
    if (!no_drops && ++entered_count <= LISTEN_QUEUES_MAX_WITH_DROPS) {
      ask("enter " id " " PID[i] used_line)
      continue
    }
    # queued connections are passive opens that are established or were reset, so these counters bound the queue
    path = net(i, "snmp")
    passive_opens = counter(path, "Tcp", "PassiveOpens")
    open = counter(path, "Tcp", "CurrEstab")
    reset = counter(path, "Tcp", "EstabResets")
    max_queued = LISTEN_QUEUES_MAX_IGNORED + 1
    if (open != "" && reset != "") max_queued = open + reset
    if (passive_opens != "" && passive_opens < max_queued) max_queued = passive_opens
    if (max_queued <= LISTEN_QUEUES_MAX_IGNORED && no_drops) continue
    # the queue length worth reporting: a single connection if the namespace has had drops
    min_queued = no_drops ? LISTEN_QUEUES_MAX_IGNORED + 1 : 1
    families = (tcp4 && tcp4 + reset > min_queued ? "4" : "") (tcp6 && tcp6 + reset > min_queued ? "6" : "")
    # every listener is a socket that is not established
    ask("wait" families (open != "" && tcp4 + tcp6 - open == 1 ? "-single" : "") ":" min_queued " " id " " PID[i])
  }
}
