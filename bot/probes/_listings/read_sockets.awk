# Prints "INODE STATE" for each socket in the tables of the current namespace, with "-" for other protocols than TCP.

# Loads the number of sockets by table from sockstat or sockstat6.
function read_sockstat(file) {
  while ((getline <file) > 0) {
    in_use[tolower(substr($1, 1, length($1) - 1))] = $3
    if ($1 == "TCP:") allocated = $9
  }
}

# Prints one table, unless it is known to be empty: the kernel would still walk the hash table of the whole machine.
function print_table(name, inode_column,   file, is_tcp) {
  if (name in in_use && in_use[name] == 0) return
  file = "/proc/net/" name
  is_tcp = name ~ /^tcp/
  while ((getline <file) > 0) {
    if ($inode_column ~ /^[1-9][0-9]*$/) print $inode_column, (is_tcp ? $4 : "-")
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
