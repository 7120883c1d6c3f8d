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

!in_tables {
  if (length($0) < 32) next
  in_tables = $1 == "tables"
  descriptors[$1]++
  if (substr($0, 33, 8) == "socket:[") {
    holder[++socket_count] = $1
    inode[socket_count] = substr($0, 41, length($0) - 41)
  }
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
# The path of a Unix socket can imitate a row of its table, so only TCP may replace a state.
$2 != "-" || !($1 in state) { state[$1] = $2 }
END {
  print "disconnected", (allocated_tcp > listed_tcp ? allocated_tcp - listed_tcp : 0)
  for (i = 1; i <= socket_count; i++) {
    directory = holder[i]
    sockets[directory]++
    if (!(inode[i] in state)) unlisted[directory]++
    else if (state[inode[i]] == "08") close_wait[directory]++
    else if (is_listen_state(state[inode[i]])) listening[directory]++
  }
  for (directory in sockets) {
    print "holds", substr(directory, 7) + 0, descriptors[directory], sockets[directory], close_wait[directory] + 0,
      listening[directory] + 0, unlisted[directory] + 0
  }
  print_ancestors()
}
