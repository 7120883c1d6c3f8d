# Selects the namespaces whose counters suggest that traffic is failing, and says what to read in each.

# Requests "NAMESPACE PID SYMPTOMS" for each suspect, and "0 0 logs": many failures move no counter.
function failing_flows(   i, k, current_counters, before, word, previous, delta, silent, queued, symptoms, pass, open,
    is_aborting, closes_early, has_ip_loss, has_containers, has_gateway, counter_name) {
  split("timeouts handshakes errors opens segments sent received forwarded aborts closed time_waits data connects",
    counter_name)
  index_records("traffic", before)
  index_records("unacknowledged", silent)
  index_records("waiting", queued)
  index_records("gateway", has_gateway)
  has_ip_loss = has_record("swallowed")
  for (k in has_gateway) {
    if (k != ID[OWN]) has_containers = 1
  }
  for (i = 1; i <= SPACES; i++) {
    if (is_idle(i) && !(ID[i] in silent || ID[i] in queued)) continue
    current_counters = failing_flows_counters(i)
    if (SAMPLE == 1) {
      if (current_counters ~ /[1-9]/ && (i == OWN || failing_flows_kept++ < FAILING_FLOWS_MAX_COMPARED)) {
        carry("traffic " ID[i] " " current_counters)
      }
      continue
    }
    split(current_counters, word, ",")
    split(before[ID[i]], previous, ",")
    for (k = 1; k <= 13; k++) delta[counter_name[k]] = word[k] - previous[k]
    open = counter(net(i, "snmp"), "Tcp", "CurrEstab") + 0
    # a server that closes most new connections with their request unread
    is_aborting = delta["opens"] >= 3 && delta["aborts"] >= 0.8 * delta["opens"] && open >= 10
    # a server that resets many of its new connections, or closes them first and sends nothing but the FIN;
    # each outgoing connection accounts for a request and a FIN
    closes_early = delta["opens"] >= 3 && (delta["aborts"] >= 2 && 4 * delta["aborts"] >= delta["opens"] ||
      2 * (delta["aborts"] + delta["time_waits"]) >= delta["opens"] &&
      (10 * delta["aborts"] >= delta["opens"] || delta["data"] - 2 * delta["connects"] < 1.5 * delta["opens"]))
    symptoms[i] = ""
    if (delta["timeouts"] > 0 || ID[i] in silent) symptoms[i] = symptoms[i] "+timeouts"
    if (delta["handshakes"] > 0) symptoms[i] = symptoms[i] "+handshakes"
    if (delta["errors"] >= 3) symptoms[i] = symptoms[i] "+errors"
    if (is_aborting) symptoms[i] = symptoms[i] "+aborts"
    if (closes_early) symptoms[i] = symptoms[i] "+early"
    if (delta["closed"] >= 5) symptoms[i] = symptoms[i] "+closed"
    if (i == OWN && delta["forwarded"] >= 3) symptoms[i] = symptoms[i] "+forwarded"
    # Queries to a forwarder on loopback, such as Docker's, and its errors count as received too, so up to two thirds of
    # the datagrams arrive although DNS is down.
    if (3 * delta["sent"] > 4 * delta["received"] && failing_flows_has_query(i)) {
      symptoms[i] = symptoms[i] "+dns"
    }
    if (symptoms[i] == "" && (ID[i] in queued ||
        delta["segments"] >= 300 && open && open <= FAILING_FLOWS_MAX_ROUTINE ||
        delta["opens"] > 0 && open && failing_flows_has_queue(i))) {
      symptoms[i] = "-busy"
    }
    if (symptoms[i] ~ /^[+](forwarded|closed)$/ && ID[i] in queued) symptoms[i] = symptoms[i] "-busy"
    if (i == OWN && has_ip_loss) symptoms[i] = "+swallowed" symptoms[i]
    # a host that forwards for its own containers has their sockets as evidence
    if (symptoms[i] ~ /forwarded/ && !has_containers &&
        file_text("/proc/sys/net/netfilter/nf_conntrack_count") !~ /[1-9]/) {
      symptoms[i] = symptoms[i] "+untracked"
    }
    if (symptoms[i] != "" && open > FAILING_FLOWS_MAX_OPEN) symptoms[i] = symptoms[i] "+crowded"
  }
  if (SAMPLE == 1) return
  say("read " SPACES)
  if (OWN && counter(net(OWN, "snmp"), "Tcp", "ActiveOpens") > 0) {
    failing_flows_list_used(net(OWN, "tcp"))
    if (tcp6_sockets(OWN)) failing_flows_list_used(net(OWN, "tcp6"))
  }
  ask("0 0 logs")
  # namespaces with errors come before those that are only busy
  for (pass = 1; pass <= 2; pass++) {
    for (i = 1; i <= SPACES; i++) {
      if (substr(symptoms[i], 1, 1) == substr("+-", pass, 1)) {
        if (failing_flows_asked++ < FAILING_FLOWS_MAX_ENTERED) ask(ID[i] " " PID[i] " " symptoms[i])
        else if (pass == 1) say("skipped " ID[i] " namespaces")
      }
    }
  }
}

# Returns a namespace's counters, separated by commas, in the order of `counter_name`.
function failing_flows_counters(i,   snmp, netstat_path, snmp6, timeouts, handshakes, errors, aborts, opens, segments,
    sent, received, forwarded, time_waits, data, connects, closed) {
  netstat_path = net(i, "netstat")
  timeouts = counter(netstat_path, "TcpExt", "TCPTimeouts")
  handshakes = counter(netstat_path, "TcpExt", "TCPSynRetrans")
  # resets that a program caused by closing its own socket are routine
  aborts = counter(netstat_path, "TcpExt", "TCPAbortOnData") + counter(netstat_path, "TcpExt", "TCPAbortOnClose")
  errors = counter(netstat_path, "TcpExt", "ListenDrops") - counter(netstat_path, "TcpExt", "ListenOverflows") - aborts
  time_waits = counter(netstat_path, "TcpExt", "TW")
  data = counter(netstat_path, "TcpExt", "TCPOrigDataSent")
  snmp = net(i, "snmp")
  snmp6 = net(i, "snmp6")
  errors += counter(snmp, "Tcp", "AttemptFails") + counter(snmp, "Tcp", "EstabResets") + counter(snmp, "Tcp", "OutRsts")
  opens = counter(snmp, "Tcp", "PassiveOpens")
  segments = counter(snmp, "Tcp", "InSegs") + counter(snmp, "Tcp", "OutSegs")
  connects = counter(snmp, "Tcp", "ActiveOpens")
  closed = counter(snmp, "Udp", "NoPorts") + counter6(snmp6, "Udp6NoPorts")
  sent = counter(snmp, "Udp", "OutDatagrams") + counter6(snmp6, "Udp6OutDatagrams")
  received = counter(snmp, "Udp", "InDatagrams") + counter6(snmp6, "Udp6InDatagrams")
  forwarded = i == OWN ? counter(snmp, "Ip", "ForwDatagrams") + counter6(snmp6, "Ip6OutForwDatagrams") : 0
  return timeouts "," handshakes "," errors "," opens "," segments "," sent "," received "," forwarded "," aborts "," \
    closed "," time_waits "," data "," connects
}

# Prints "uses ADDRESS:PORT LOCAL_PORT" for the peers of established or recently closed connections without a listener.
# Peers from the start of the ephemeral range up have their own quota, so that they cannot displace the usual servers.
function failing_flows_list_used(path,   line, word, rows, listens, seen, local_port, peer_end, state, first_port) {
  split(file_text("/proc/sys/net/ipv4/ip_local_port_range"), word)
  first_port = sprintf(":%04X", word[1])
  while (rows++ < FAILING_FLOWS_MAX_ROWS && (getline line <path) > 0) {
    if (line !~ / 0[16A] [0-9A-F]+:/) continue
    split(line, word)
    local_port = word[2]
    peer_end = word[3]
    state = word[4]
    sub(/.*:/, "", local_port)
    if (is_listen_state(state)) {
      listens[local_port] = 1
    } else if (!(local_port in listens) && !seen[peer_end]++ &&
        failing_flows_used[substr(peer_end, length(peer_end) - 4) < first_port]++ < FAILING_FLOWS_MAX_USED) {
      say("uses " peer_end " " local_port)
    }
  }
  close(path)
}

# Returns whether a UDP socket is connected to port 53.
function failing_flows_has_query(i,   k, path, line, rows, found) {
  for (k = 0; k < 2 && !found; k++) {
    path = net(i, k ? "udp6" : "udp")
    for (rows = 0; rows < 2000 && !found && (getline line <path) > 0; rows++) found = line ~ /:0035 01 /
    close(path)
  }
  return found
}

# Returns whether a connection is waiting in an accept queue.
function failing_flows_has_queue(i,   k, count, listeners, word, queues) {
  for (k = 0; k < 2; k++) {
    for (count = read_tcp_listeners(net(i, k ? "tcp6" : "tcp"), 2000, listeners); count > 0; count--) {
      split(listeners[count], word)
      queues = word[5]
      if (queues !~ /:0+$/) return 1
    }
  }
  return 0
}
