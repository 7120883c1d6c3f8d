# Requests the routing rules if the host has routes on more than one interface.

# Requests "rules", or prints "one network".
function route_rules(   interfaces, n) {
  interfaces["lo"] = interfaces["*"] = interfaces["Iface"] = 1
  n = route_rules_count("/proc/net/route", 1, interfaces) + route_rules_count("/proc/net/ipv6_route", 10, interfaces)
  if (n > 1) ask("rules"); else say("one network")
}

# Adds the interfaces of a routing table to `interfaces`, and returns how many are new. Ignores link-local and multicast
# routes.
function route_rules_count(path, column, interfaces,   line, word, rows, n) {
  while (rows++ < 500 && (getline line <path) > 0)
    if (split(line, word) && (column == 1 || line !~ /^f[ef]/)) n += !interfaces[word[column]]++
  close(path); return n
}
