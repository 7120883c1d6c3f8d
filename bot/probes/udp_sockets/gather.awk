# Selects the namespaces with UDP receive buffer errors.

# Requests the paths of the selected UDP tables.
function udp_sockets(   i, errors, before) {
  spaces()
  index_records("udp", before)
  for (i = 1; i <= SPACES; i++) {
    if (!is_idle(i)) {
      errors = counter(net(i, "snmp"), "Udp", "RcvbufErrors") + counter6(net(i, "snmp6"), "Udp6RcvbufErrors")
      if (!errors) continue
      if (SAMPLE == 1) carry("udp " PID[i] " " errors)
      if (SAMPLE == 1 || before[PID[i]] != errors) ask(net(i, "udp") " " net(i, "udp6"))
    }
  }
}
