# Lists the sockets of a namespace. Each socket is stored by its inode:
#
# kind, space  what it is, such as "tcp-accepted", and its namespace
# name         its own address or path; the server's for an outgoing connection
# service      namespace and port, or namespace and path: what a listener shares with its connections
# amount       connections or bytes that are waiting
# taken        bytes that the process has read from a TCP connection
# peer         the address or inode at the other end
# listed       the last round in which it existed

# Returns the number after " KEY:" in the current row, or 0. The first one counts, because a cgroup's name follows.
function field(key,   at) {
  at = index($0, " " key ":")
  return at ? substr($0, at + length(key) + 2, 20) + 0 : 0
}

# Stores what all sockets have.
function add_socket(inode, id, socket_kind, socket_name, socket_service, waiting) {
  if (!(inode in listed) && socket_kind ~ /accepted/) accepted_in[socket_service] = round
  listed[inode] = round
  space[inode] = id
  kind[inode] = socket_kind
  name[inode] = socket_name
  service[inode] = socket_service
  amount[inode] = waiting + 0
}

# Returns the command that runs a tool in a namespace.
function namespace_command(id, pid, arguments) {
  return "exec " (id == ENVIRON["NETNS_SELF"] ? "" : "nsenter -t " (pid + 0) " -n ") arguments " 2>/dev/null"
}

# Lists the TCP sockets. Returns whether ss answered.
function list_tcp(id, pid,   command, answered, state, receive_queue, send_queue, waiting, local, remote, port, inode) {
  command = id in only_listeners ? " ss -tlne" : " ss -tanie exclude time-wait exclude syn-recv"
  command = namespace_command(id, pid, unprivileged command)
  while ((command | getline) > 0) {
    if (!answered) answered = /Recv-Q/
    if (!/^[ \t]/) {
      state = tcp_state($1)
      receive_queue = $2 + 0
      send_queue = $3 + 0
      local = $4
      remote = $5
      if ((local remote) !~ /^[][0-9A-Za-z.:%*_-]+$/) state = ""
      waiting = receive_queue - (state == "CLOSE-WAIT" && receive_queue > 0) # the FIN counts as one byte
      port = local
      sub(/.*:/, id " ", port)
      inode = field("ino") ""
      if (state == "LISTEN") {
        listens[port] = 1
        add_socket(inode, id, "tcp-listener", local, port, waiting)
        is_full[inode] = receive_queue > send_queue
      } else if (state != "" && inode != "0") {
        if (port in listens) add_socket(inode, id, "tcp-accepted", local, port, waiting)
        else add_socket(inode, id, "tcp-outgoing", remote, id " " remote, waiting)
        peer[inode] = remote
        socket_at[id, local, remote] = inode
        other_end[inode] = id SUBSEP remote SUBSEP local
        unsent[inode] = send_queue
        has_left[inode] = state != "ESTAB"
      }
    } else if (state ~ /^(ESTAB|CLOSE-WAIT)$/ && inode != "0") {
      # Before Linux 4.1 there is no byte count, and `taken` is negative.
      taken[inode] = field("bytes_received") - waiting - (state == "CLOSE-WAIT")
      acknowledged[inode] = field("bytes_acked")
      age[inode] = field("lastrcv") / 1000
      send_age[inode] = field("lastsnd") / 1000
      segments_in[inode] = field("data_segs_in")
      segments_out[inode] = field("data_segs_out")
    } else if (state ~ /^(ESTAB|CLOSE-WAIT)$/) {
      # A connection that was not accepted has no inode, and has sent nothing since the handshake.
      if (!admitted[port, remote]++ && round > 1) arrivals[port]++
      listed_clients[port, round]++
      # A client that gave up has left its request, which a port scan does not.
      if (state == "ESTAB" || waiting) has_client[port] = 1
      if (field("lastsnd") / 1000 > longest_wait[port]) longest_wait[port] = field("lastsnd") / 1000
      # The last ACK came with the client's FIN. A port check closes at once, but a client waits for a greeting.
      if (state != "ESTAB" && !waiting && field("lastsnd") - field("lastack") < 200) port_checks[port, round]++
      else if (state == "ESTAB" || field("lastack") < 60000) recent_clients[port, round]++
    }
  }
  close(command)
  return answered
}

# Stores a namespace's totals for this round: the datagrams that processes have read and sent, and the broadcast and
# multicast packets that it has received.
function count_datagrams(id, pid,   files, k, path) {
  for (k = split("snmp snmp6 netstat", files); k; k--) {
    path = "/proc/" pid "/net/" files[k]
    while ((getline <path) > 0) {
      if ($1 == "Udp:" || $1 == "Udp6InDatagrams") datagrams_read[id, round] += $2
      if ($1 == "Udp:") datagrams_sent[id, round] += $5
      if ($1 == "Udp6OutDatagrams") datagrams_sent[id, round] += $2
      if ($1 == "IpExt:") broadcasts[id, round] += $4 + $6 # InMcastPkts and InBcastPkts
      if ($1 == "Ip6InMcastPkts") broadcasts[id, round] += $2
    }
    close(path)
  }
  if (datagrams_read[id, round] != datagrams_read[id, 1]) reads_datagrams[id] = 1
}

# Lists the UDP sockets. Returns whether their table could be read.
function list_udp(id, pid,   k, path, rows, local, remote, queues, inode) {
  for (k = 0; k < 2; k++) {
    path = "/proc/" pid "/net/udp" (k ? 6 : "")
    while ((getline <path) > 0) {
      rows++
      local = $2
      remote = $3
      queues = $5
      inode = $10
      if (inode !~ /^[1-9]/) continue
      add_socket(inode, id, "udp", local, id " " inode, from_hex(substr(queues, 10)))
      drops[inode] = $13
      is_connected[inode] = remote !~ /:0000$/
      if (remote ~ /(7F|^0+1000000):/) has_local_client[id, substr(remote, length(remote) - 3)] = 1 # 127/8 or ::1
    }
    close(path)
  }
  count_datagrams(id, pid)
  return rows
}

# Returns the value of a hexadecimal number.
function from_hex(digits,   k, value) {
  for (k = 1; k <= length(digits); k++) value = 16 * value + index("123456789ABCDEF", substr(digits, k, 1))
  return value
}

# Returns an inode of `ss -x`, which prints it as a signed number.
function unsigned(inode) { return sprintf("%.0f", inode < 0 ? inode + 4294967296 : inode) }

# Lists the unix sockets, except those with a line break in their name. Returns whether ss answered.
function list_unix(id, pid,   command, answered, type, state, receive_queue, send_queue, inode, path, k) {
  command = namespace_command(id, pid, "ss -xan not src '*\n*'")
  while ((command | getline) > 0) {
    if (!answered) answered = /Recv-Q/
    if (NF < 8 || $1 !~ /^u_/) continue
    type = $1
    state = $2
    receive_queue = $3 + 0
    send_queue = $4 + 0
    # The path may have spaces. It is followed by the inode, "*" and the peer's inode.
    inode = unsigned($(NF - 2))
    path = $5
    for (k = 6; k < NF - 2; k++) path = path " " $k
    gsub(/[^ -~]/, "?", path)
    peer[inode] = unsigned($NF)
    if (state == "LISTEN") {
      add_socket(inode, id, "unix-listener", path, id " " path, receive_queue)
      is_full[inode] = receive_queue > send_queue
      continue
    }
    unsent[inode] = send_queue
    if (type == "u_dgr") {
      add_socket(inode, id, "unix-datagram", path, id " " path, receive_queue)
    } else if (path != "*") {
      add_socket(inode, id, "unix-accepted", path, id " " path, receive_queue)
    } else {
      # A client has no peer until it is accepted.
      if (state == "ESTAB" && peer[inode] == "0" && !admitted[inode]++ && round > 1) arrivals[id]++
      # Nor has it one after the server has closed, but that discards its request.
      if (peer[inode] == "0" && send_queue) recent_clients[id, round]++
      path = peer[inode] in name ? name[peer[inode]] : "*"
      add_socket(inode, id, "unix-outgoing", path, id " " path, receive_queue)
    }
  }
  close(command)
  return answered
}
