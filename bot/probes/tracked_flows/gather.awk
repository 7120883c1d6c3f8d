# Reads the conntrack table if it is small or UDP requests are going unanswered.

# Prints the flows of a small table, or requests "list UDP_TIMEOUT STREAM_TIMEOUT HINT [SIZE]".
function tracked_flows(   i, path, at, size, hint, short, long, line, rows, n, unreplied, idle, source, before,
    received_before, more, snmp6) {
  at = TRACKED_FLOWS_SYSCTLS; size = ROW[at "count", 1] + 0; short = ROW[at "udp_timeout", 1] + 0
  long = ROW[at "udp_timeout_stream", 1] + 0
  if (!size) { say("size 0"); return }
  index_records("datagrams", before, received_before)
  for (i = 1; i <= SPACES; i++) if (!is_idle(i)) {
    path = net(i, "snmp"); snmp6 = net(i, "snmp6")
    hint += tracked_flows_is_unanswered(ID[i], counter(path, "Udp", "OutDatagrams") + 0,
      counter(path, "Udp", "InDatagrams") + 0, before, received_before)
    hint += tracked_flows_is_unanswered(ID[i] "/6", counter6(snmp6, "Udp6OutDatagrams") + 0,
      counter6(snmp6, "Udp6InDatagrams") + 0, before, received_before)
    # for forwarded traffic, the sign is the host's own ICMP unreachable messages
    if (i == OWN) hint += tracked_flows_is_unanswered("lost",
      counter(path, "Icmp", "OutDestUnreachs") + counter6(snmp6, "Icmp6OutDestUnreachs"), 0, before, received_before)
  }
  if (SAMPLE == 1) return
  say("size " size)
  if (size > TRACKED_FLOWS_SMALL_TABLE && !hint) return
  hint = hint > 0
  if (size > TRACKED_FLOWS_SMALL_TABLE) { ask("list " short " " long " " hint " " size); return }
  path = "/proc/net/nf_conntrack"
  while (rows++ < 2 * TRACKED_FLOWS_SMALL_TABLE && (more = (getline line <path)) > 0)
    tracked_flows_row(line, short, long, hint, n, unreplied, idle, source)
  close(path)
  if (more) ask("list " short " " long " " hint)
  else tracked_flows_print(hint, n, unreplied, idle, source)
}

# Returns whether datagrams were sent since the first sample, but none received.
function tracked_flows_is_unanswered(id, sent, received, before, received_before) {
  if (SAMPLE > 1) return sent > before[id] + 0 && received == received_before[id] + 0
  if (sent) carry("datagrams " id " " sent " " received)
  return 0
}
