# Prints the IPv4 and IPv6 addresses and the TCP listeners of the namespaces in `guests`, a list of ids and pids.

# Prints "serves PID ADDRESS:PORT" for the listeners in a TCP table.
function print_listeners(pid, file,   count, listeners, row, word, local_end) {
  count = read_tcp_listeners(file, 50, listeners)
  for (row = 1; row <= count; row++) {
    split(listeners[row], word)
    local_end = word[2]
    print "serves", pid, local_end
  }
}

# Prints "holds PID ADDRESS" for a namespace's addresses.
function print_addresses(pid, net,   line, word, last_address, rows, seen, address, scope) {
  while ((getline line <(net "fib_trie")) > 0 && rows++ < 200) {
    if (split(line, word) == 2 && word[1] == "|--") {
      last_address = word[2]
    } else if (line ~ /\/32 host LOCAL/ && last_address !~ /^127[.]/ && !seen[last_address]++) {
      print "holds", pid, last_address
    }
  }
  close(net "fib_trie")
  for (rows = 0; rows < 10 && (getline line <(net "if_inet6")) > 0; rows++) {
    split(line, word)
    address = word[1]
    scope = word[4] # 00 is global
    if (scope == "00") print "holds", pid, address
  }
  close(net "if_inet6")
}
BEGIN {
  word_count = split(guests, guest, " ")
  for (k = 2; k <= word_count && k <= 2 * MAX_GUESTS; k += 2) {
    net = "/proc/" guest[k] "/net/"
    print_addresses(guest[k], net)
    print_listeners(guest[k], net "tcp")
    print_listeners(guest[k], net "tcp6")
  }
}
