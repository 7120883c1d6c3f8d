# Reads the output of list_all_descriptors, a line "tables" and the output of read_sockets.awk, and counts by process.

# Prints the pids of the visit's shell and its ancestors.
function print_ancestors(   pid, file, line, stat, field) {
  for (pid = ENVIRON["VISIT"] + 0; pid > 1; pid = field[2] + 0) {
    print "ancestor", pid
    file = "/proc/" pid "/stat"
    stat = ""
    while ((getline line <file) > 0) stat = stat line " " # a name may contain line breaks
    close(file)
    sub(/.*\) /, "", stat)
    split(stat, field)
  }
}

# Returns the type of a socket and its peer, or "" if that is unknown. For a Unix socket, the peer is a pid and a name.
function describe_peer(socket,   other, name) {
  if (type[socket] != "unix") return peer[socket] == "" ? "" : type[socket] " " peer[socket]
  if (!(socket in unix_peer)) return ""
  other = unix_peer[socket]
  name = unix_name[socket] == "*" && other in unix_name ? unix_name[other] : unix_name[socket]
  return "unix " (other in first_holder ? substr(first_holder[other], 7) + 0 : (other == 0 ? "closed" : 0)) " " name
}

# Prints "peer PID COUNT TYPE PEER" for the most frequent peers of each process.
function print_top_peers(   round, key, part, best, directory) {
  for (round = 0; round < 3; round++) {
    split("", best)
    for (key in by_peer) {
      directory = substr(key, 1, index(key, SUBSEP) - 1)
      if (!(directory in best) || by_peer[key] > by_peer[best[directory]]) best[directory] = key
    }
    for (directory in best) {
      split(best[directory], part, SUBSEP)
      print "peer", substr(directory, 7) + 0, by_peer[best[directory]], part[2]
      delete by_peer[best[directory]]
    }
  }
}

!in_tables {
  if (length($0) < 32) next
  in_tables = $1 == "tables"
  descriptors[$1]++
  if (substr($0, 33, 8) == "socket:[") {
    holder[++socket_count] = $1
    inode[socket_count] = substr($0, 41, length($0) - 41)
  } else if (substr($0, 33, 1) == "/") {
    by_type[$1, "file"]++
  } else if (substr($0, 33, 5) == "pipe:") {
    by_type[$1, "pipe"]++
  }
  next
}
$1 == "pair" {
  unix_peer[$2] = $3
  unix_name[$2] = $4
  next
}
$1 == "tcp" {
  listed_tcp += $2
  allocated_tcp = $3 # the same in every namespace
  next
}
$1 !~ /^[0-9]+$/ {
  print
  next
}
# The path of a Unix socket can imitate a row of its table, so such a row replaces no other.
$3 != "unix" || !($1 in state) {
  state[$1] = $2
  type[$1] = $3
  peer[$1] = $4
}
END {
  print "disconnected", (allocated_tcp > listed_tcp ? allocated_tcp - listed_tcp : 0)
  for (i = 1; i <= socket_count; i++) {
    directory = holder[i]
    sockets[directory]++
    if (inode[i] in unix_peer && !(inode[i] in first_holder)) first_holder[inode[i]] = directory
    if (!(inode[i] in state)) unlisted[directory]++
    else if (state[inode[i]] == "08") close_wait[directory]++
    else if (is_listen_state(state[inode[i]])) listening[directory]++
  }
  for (i = 1; i <= socket_count; i++) {
    if (!(inode[i] in state)) continue
    by_type[holder[i], type[inode[i]]]++
    if ((description = describe_peer(inode[i])) != "") by_peer[holder[i], description]++
  }
  for (key in by_type) {
    split(key, part, SUBSEP)
    if (part[1] in sockets) print "type", substr(part[1], 7) + 0, by_type[key], part[2]
  }
  print_top_peers()
  for (directory in sockets) {
    print "holds", substr(directory, 7) + 0, descriptors[directory], sockets[directory], close_wait[directory] + 0,
      listening[directory] + 0, unlisted[directory] + 0
  }
  print_ancestors()
}
