# Selects the namespaces with enough sockets to exhaust their ephemeral ports.

# Prints the host's range, and requests "look RANGE" for the host or "enter PID SOCKETS" for another namespace.
function ports(   i, socket_count, directory, range, word, port_count) {
  spaces()
  directory = "/proc/sys/net/ipv4/"
  for (i = 1; i <= SPACES; i++) {
    socket_count = tcp4_sockets(i) + tcp6_sockets(i) + sockets_of(i, "TCP", "tw")
    if (i != OWN) {
      if (socket_count >= PORTS_MIN_SOCKETS_INSIDE) ask("enter " PID[i] " " socket_count)
      continue
    }
    if (socket_count < PORTS_MIN_SOCKETS) continue
    range = ports_range(PID[i], ROW[directory "ip_local_port_range", 1], ROW[directory "ip_local_reserved_ports", 1], \
      ROW[directory "tcp_tw_reuse", 1], ROW[directory "tcp_timestamps", 1], socket_count)
    if (range == "") continue
    split(range, word)
    port_count = word[4]
    say("range " range)
    if (socket_count * 2 >= port_count) ask("look " range)
  }
}
