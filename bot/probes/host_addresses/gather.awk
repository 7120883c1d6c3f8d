# Prints the local addresses of every namespace, and the host's MAC addresses.
#
# In fib_trie, an address is on the line before its type. A router has many routes in the same file, so only the
# beginning is read.

# Prints "PATH:ADDRESS" lines, then "INTERFACE MAC" lines.
function host_addresses(   i, k, path, word, line, last_address, rows, seen, name, address, scope, interface) {
  spaces()
  for (i = 1; i <= SPACES; i++) {
    path = net(i, "fib_trie")
    rows = 0
    split("", seen)
    while ((getline line <path) > 0 && rows++ < 200000) {
      if (line ~ /\|--/) {
        last_address = line
        sub(/.*\|-- */, "", last_address)
      } else if (line ~ /\/32 host LOCAL/ && last_address !~ /^127\./ && !(last_address in seen)) {
        seen[last_address] = 1
        say(path ":" last_address)
      }
    }
    close(path)
    path = net(i, "if_inet6")
    for (k = 1; k <= ROWS[path]; k++) {
      split(ROW[path, k], word)
      address = word[1]
      scope = word[4] # 00 is global
      if (scope == "00") say(path ":" address)
    }
  }
  say("")
  for (name in ROWS) {
    if (name ~ /^\/sys\/class\/net\/[^\/]*\/address$/) {
      split(name, word, "/")
      interface = word[5]
      say(interface " " ROW[name, 1])
    }
  }
}
