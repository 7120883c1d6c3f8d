# Reads the output of list_all_descriptors, a line "tables" and the output of read_sockets.awk, and counts by process.

# Prints the pids of the visit's shell and its ancestors.
function print_ancestors(   pid, file, line, stat, field, parent) {
  for (pid = ENVIRON["VISIT"] + 0; pid > 1; pid = parent) {
    print "ancestor", pid
    file = "/proc/" pid "/stat"
    stat = ""
    while ((getline line <file) > 0) stat = stat line " " # a name may contain line breaks
    close(file)
    sub(/.*\) /, "", stat)
    split(stat, field)
    parent = field[2] + 0
  }
}

# Moves the key with the largest count of each process from `counts` to `best`. A key begins with the directory.
function take_largest(counts, best, best_count,   key, directory) {
  split("", best)
  for (key in counts) {
    directory = substr(key, 1, index(key, SUBSEP) - 1)
    if (!(directory in best) || counts[key] > counts[best[directory]]) best[directory] = key
  }
  for (directory in best) {
    best_count[directory] = counts[best[directory]]
    delete counts[best[directory]]
  }
}

# Prints "peer PID COUNT TYPE PEER" for the three most frequent peers of each process.
function print_top_peers(   round, best, best_count, directory) {
  for (round = 0; round < 3; round++) {
    take_largest(by_peer, best, best_count)
    for (directory in best) {
      print "peer", substr(directory, 7) + 0, best_count[directory], substr(best[directory], length(directory) + 2)
    }
  }
}

# Loads the peer and the name of each connected Unix socket of a namespace. /proc does not have the peers.
# A line break in a name could imitate a row, so such sockets are left out.
function read_unix_pairs(file,   command, name, own_inode) {
  command = (file == "self" ? "" : "nsenter --net=" file " ") "ss -xn not src '*\n*' 2>/dev/null"
  while ((command | getline) > 0) {
    if ($1 !~ /^u_/ || NF < 8) continue
    name = $5
    own_inode = $(NF - 2)
    unix_peer[own_inode] = $NF
    if (name != "*") unix_name[own_inode] = name
  }
  close(command)
}

# Counts Unix sockets by the process and the name at their other end. Listing them is slow, so this covers only the
# namespace that has the most, and the host's own.
function count_unix_peers(   file, busiest, socket, other, peer, name) {
  busiest = "self"
  unix_count[busiest] += 0
  for (file in unix_count) {
    if (unix_count[file] > unix_count[busiest]) busiest = file
  }
  if (unix_count["self"]) read_unix_pairs("self")
  if (busiest != "self") read_unix_pairs(busiest)
  for (socket in unix_peer) {
    if (!(socket in unix_holders)) continue
    other = unix_peer[socket]
    peer = other == "0" ? "closed" : 0
    if (other in unix_holders) peer = substr(unix_holders[other], 8) + 0
    name = "*"
    if (other in unix_name) name = unix_name[other]
    if (socket in unix_name) name = unix_name[socket]
    by_holders[unix_holders[socket], "unix " peer " " name]++
  }
}

# Adds sockets with the same description, which is "STATE,TYPE,PEER" or empty, to the counts of a process.
function count_sockets(directory, description, count,   field, state, type, peer) {
  sockets[directory] += count
  if (!split(description, field, ",")) {
    unlisted[directory] += count
    return
  }
  state = field[1]
  type = field[2]
  peer = field[3]
  if (state == "08") close_wait[directory] += count
  if (is_listen_state(state)) listening[directory] += count
  by_type[directory, type] += count
  if (peer != "") by_peer[directory, type " " peer] += count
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
$1 == "tcp" {
  listed_tcp += $2
  allocated_tcp = $3 # the same in every namespace
  next
}
$1 !~ /^[0-9]+$/ {
  if ($1 == "in") namespace_file = $3
  print
  next
}
$2 != "-,unix" {
  description[$1] = $2
  next
}
# The path of a Unix socket can imitate a row of its table, so such a row replaces no other.
!($1 in description) {
  description[$1] = $2
  unix_count[namespace_file]++
}
END {
  print "disconnected", (allocated_tcp > listed_tcp ? allocated_tcp - listed_tcp : 0)
  # Most sockets of a process are alike, so they are grouped before they are examined.
  for (i = 1; i <= socket_count; i++) {
    text = description[inode[i]]
    alike[holder[i], text]++
    if (text == "-,unix") unix_holders[inode[i]] = unix_holders[inode[i]] " " holder[i]
  }
  for (key in alike) {
    split(key, part, SUBSEP)
    directory = part[1]
    text = part[2]
    count_sockets(directory, text, alike[key])
  }
  count_unix_peers()
  for (key in by_holders) {
    split(key, part, SUBSEP)
    holder_list = part[1]
    peer_name = part[2]
    for (i = split(holder_list, directories, " "); i; i--) by_peer[directories[i], peer_name] += by_holders[key]
  }
  for (key in by_type) {
    split(key, part, SUBSEP)
    directory = part[1]
    type_name = part[2]
    if (directory in sockets) print "type", substr(directory, 7) + 0, by_type[key], type_name
  }
  print_top_peers()
  for (directory in sockets) {
    print "holds", substr(directory, 7) + 0, descriptors[directory], sockets[directory], close_wait[directory] + 0,
      listening[directory] + 0, unlisted[directory] + 0
  }
  print_ancestors()
}
