# Prints "INODE STATE,TYPE,PEER" for each socket in the tables of the current namespace. Only TCP has a state.

# Loads the number of sockets by table from sockstat or sockstat6.
function read_sockstat(file) {
  while ((getline <file) > 0) {
    in_use[tolower(substr($1, 1, length($1) - 1))] = $3
    if ($1 == "TCP:") allocated = $9
  }
}

# Returns "<PORT<ADDRESS" for an inbound connection, ">ADDRESS:PORT" for an outbound one, or "". All are hexadecimal.
# The kernel lists the listeners first.
function describe_peer(is_tcp,   local_end, peer_end, port) {
  local_end = $2
  peer_end = $3
  port = substr(local_end, length(local_end) - 3)
  if (peer_end ~ /:0000$/) {
    if (is_tcp) is_listening[port] = 1
    return ""
  }
  return is_tcp && port in is_listening ? "<" port "<" substr(peer_end, 1, length(peer_end) - 5) : ">" peer_end
}

# Prints one table, unless it is known to be empty: the kernel would still walk the hash table of the whole machine.
function print_table(name, inode_column,   file, is_tcp, has_peers, type, state) {
  if (name in in_use && in_use[name] == 0) return
  file = "/proc/net/" name
  type = name
  sub(/6$/, "", type)
  is_tcp = type == "tcp"
  has_peers = is_tcp || type == "udp"
  while ((getline <file) > 0) {
    if ($inode_column !~ /^[1-9][0-9]*$/) continue
    state = is_tcp ? $4 : "-"
    if (has_peers) print $inode_column, state "," type "," describe_peer(is_tcp)
    else print $inode_column, "-," type
  }
}

BEGIN {
  read_sockstat("/proc/net/sockstat")
  read_sockstat("/proc/net/sockstat6")
  if (allocated == "") exit 3
  print "tcp", in_use["tcp"] + in_use["tcp6"], allocated
  for (i = split("tcp tcp6 udp udp6 udplite udplite6 raw raw6 icmp icmp6 netlink", names); i; i--) {
    print_table(names[i], 10)
  }
  print_table("packet", 9)
  print_table("unix", 7)
}
