# Functions that read /proc/PID/net/tcp and tcp6.
#
# The columns are the row number, the local and the remote ADDRESS:PORT, the state, and TX_QUEUE:RX_QUEUE, all in
# hexadecimal. The tenth is the inode. For a listener, RX_QUEUE is the length of its accept queue. The table has neither
# the limit of that queue nor the socket's drops.

# Returns whether a row with this state is a listener.
function is_listen_state(table_state) {
  return table_state == "0A"
}

# Fills `listeners` with the rows of a table's listeners, and returns their number, or -1 if it cannot be read.
# It stops after `most` + 1. Listeners come first, so the kernel need not walk the connections. Before Linux 4.4,
# half-open connections are listed among them.
function read_tcp_listeners(path, most, listeners,   line, word, state, rows, count) {
  split("", listeners)
  while (count <= most && (getline line <path) > 0) {
    if (!rows++) continue
    split(line, word)
    state = word[4]
    if (is_listen_state(state)) listeners[++count] = line
    else if (state != "03" || rows > 10000) break
  }
  close(path)
  return rows ? count + 0 : -1
}

# Returns the value of a hexadecimal number.
function parse_table_number(text,   k, value) {
  for (k = 1; k <= length(text); k++) value = value * 16 + index("0123456789ABCDEF", substr(text, k, 1)) - 1
  return value + 0
}

# Returns the usual notation of an address whose words are in host byte order. IPv6 addresses are not abbreviated.
function parse_table_address(text,   k, word, ipv6_text) {
  sub(/^0000000000000000FFFF0000/, "", text)
  for (k = 1; k < length(text); k += 8) {
    word = substr(text, k, 8)
    word = substr(word, 7) substr(word, 5, 2) substr(word, 3, 2) substr(word, 1, 2)
    ipv6_text = ipv6_text (k > 1 ? ":" : "") substr(word, 1, 4) ":" substr(word, 5)
  }
  if (length(text) > 8) return ipv6_text
  for (k = 1; k < 8; k += 2) text = text (k > 1 ? "." : " ") parse_table_number(substr(word, k, 2))
  return substr(text, 10)
}
