# Prints the peers that are not acknowledging retransmissions or probes.
#
# It uses these columns of /proc/net/tcp: the state (01 established, 02 SYN-SENT, 08 CLOSE-WAIT, 0A listening), the send
# queue, the timer (01 retransmission, 04 zero window probe) with its remaining time, the number of retries, and the
# RTO. Times are in hundredths of a second. The RTO starts at 0.2 s or more and doubles with each retry, up to two
# minutes.

# Prints a "peer" line for each unresponsive peer, servers first.
function silent_peers(   i, path, open, timeout_count, known) {
  for (i = 1; i <= SPACES; i++) {
    timeout_count = counter(net(i, "netstat"), "TcpExt", "TCPTimeouts")
    path = net(i, "snmp")
    open = counter(path, "Tcp", "CurrEstab")
    if (timeout_count == "" || open == "") continue # the namespace's last process exited
    silent_peers_read++
    if (timeout_count < 3 || open + counter(path, "Tcp", "ActiveOpens") == 0) continue
    open -= silent_peers_read_table(i, "tcp", open > 2000)
    if (tcp6_sockets(i)) silent_peers_read_table(i, "tcp6", open > 2000)
    if (silent_peers_keys > known) carry("unacknowledged " ID[i])
    known = silent_peers_keys
  }
  say("read " silent_peers_read + 0)
  silent_peers_print(0)
  silent_peers_print(1)
  if (silent_peers_more) say("more " silent_peers_more)
}

# Groups a TCP table's retransmitting sockets, and returns the number of open ones read.
function silent_peers_read_table(i, name, is_large,   path, command, line, read_status, word, local_end, state,
    local_port, listening_ports, open) {
  path = net(i, name) # on a long table, grep selects the same rows much faster
  command = "grep -sE ' 0(A [0-9A-F]+:[0-9A-F]+|[128] [0-9A-F]+:[0-9A-F]+ 0[14]:[0-9A-F]+) ' " path
  while ((read_status = is_large ? (command | getline line) : (getline line <path)) > 0) {
    split(line, word)
    local_end = word[2]
    state = word[4]
    local_port = substr(local_end, length(local_end) - 3)
    if (is_listen_state(state)) listening_ports[local_port] = 1
    if (line ~ / 0[18] [0-9A-F]+:[0-9A-F]+ /) open++
    if (line ~ / 0[128] [0-9A-F]+:[0-9A-F]+ 0[14]:/) silent_peers_add(i, word, local_port in listening_ports)
  }
  close(is_large ? command : path)
  if (read_status < 0 && (getline line <net(i, "snmp")) > 0) say("barred " ID[i]) # the namespace still exists
  return open + 0
}

# Adds the row in `word` to the group "NAMESPACE PEER SERVER_PORT IS_INBOUND", if its socket has retried.
function silent_peers_add(i, word, is_inbound,   local_end, peer_end, state, part, send_queue, timer, remaining,
    retransmits, probes, rto, tries, age, server_end, key) {
  local_end = word[2]
  peer_end = word[3]
  state = word[4]
  split(word[5], part, ":")
  send_queue = part[1]
  split(word[6], part, ":")
  timer = part[1]
  remaining = part[2]
  retransmits = word[7]
  probes = word[9]
  rto = word[13]
  tries = timer == "01" ? parse_table_number(retransmits) : probes + 0
  if (!tries) return
  age = silent_peers_age(timer, tries, rto, parse_table_number(remaining))
  server_end = is_inbound ? local_end : peer_end
  key = ID[i] " " substr(peer_end, 1, length(peer_end) - 5) " " substr(server_end, length(server_end) - 3) " " is_inbound
  if (!(key in silent_peers_age_of)) {
    silent_peers_key[++silent_peers_keys] = key
    silent_peers_age_of[key] = -1
  }
  if (state == "02") {
    silent_peers_connects[key]++
  } else {
    silent_peers_open[key]++
    silent_peers_bytes[key] += parse_table_number(send_queue)
  }
  if (age > silent_peers_age_of[key]) {
    silent_peers_age_of[key] = age
    silent_peers_tries[key] = tries
    silent_peers_local[key] = local_end
  }
}

# Returns a lower bound of the time since the first transmission.
function silent_peers_age(timer, tries, rto, remaining,   retry_delay, k, age) {
  retry_delay = rto + 0
  if (timer == "01") {
    if (retry_delay > 12000) retry_delay = 12000
    for (k = 0; k < tries; k++) retry_delay /= 2
    if (rto >= 12000 && retry_delay < 20) retry_delay = 20
  }
  for (k = 0; k <= tries; k++) {
    age += retry_delay < 12000 ? retry_delay : 12000
    retry_delay *= 2
  }
  return age > remaining ? age - remaining : 0
}

# Prints the groups of clients (1) or of servers (0).
function silent_peers_print(clients,   k, key, part, netns_id, peer, server_port, local_address, local_port) {
  for (k = 1; k <= silent_peers_keys; k++) {
    key = silent_peers_key[k]
    if (substr(key, length(key)) != clients) continue
    if (silent_peers_printed++ >= SILENT_PEERS_MAX_SHOWN) {
      silent_peers_more++
      continue
    }
    split(key, part, " ")
    netns_id = part[1]
    peer = parse_table_address(part[2])
    server_port = parse_table_number(part[3])
    split(silent_peers_local[key], part, ":")
    local_address = parse_table_address(part[1])
    local_port = parse_table_number(part[2])
    say(sprintf("peer %s %s %d %d %d %d %.0f %d %.0f %s %d", netns_id, peer, server_port, clients,
      silent_peers_open[key], silent_peers_connects[key], silent_peers_bytes[key], silent_peers_tries[key],
      silent_peers_age_of[key], local_address, local_port))
  }
}
