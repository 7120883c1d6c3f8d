# Prints the listeners in the tables of the directory `net` in the columns of ss, with "?" for the limit of the queue.

# Prints the listeners of one table. It does not say whether an IPv6 wildcard accepts IPv4 too, which is the default.
function print_table(path,   count, listeners, k, word, local, queues, address, port, waiting, inode) {
  count = read_tcp_listeners(path, MAX_LISTENERS, listeners)
  for (k = 1; k <= count; k++) {
    split(listeners[k], word)
    split(word[2], local, ":")
    split(word[5], queues, ":")
    port = parse_table_number(local[2])
    waiting = parse_table_number(queues[2])
    inode = word[10]
    address = parse_table_address(local[1])
    if (address ~ /^[0:]+$/) address = "*"
    else if (address ~ /:/) address = "[" address "]"
    printf "%.0f ? %s:%.0f *:* ino:%s\n", waiting, address, port, inode
  }
}
BEGIN {
  print_table(net "/tcp")
  print_table(net "/tcp6")
}
