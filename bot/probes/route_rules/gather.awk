# Requests the routing rules if the host has routes on more than one interface.

# Requests "rules", or prints "one network".
function route_rules(   interfaces, interface_count) {
  interfaces["lo"] = interfaces["*"] = interfaces["Iface"] = 1
  interface_count = route_rules_count("/proc/net/route", 1, interfaces) + route_rules_count("/proc/net/ipv6_route", 10,
    interfaces)
  if (interface_count > 1) ask("rules")
  else say("one network")
}

# Adds the interfaces of a routing table to `interfaces`, and returns how many are new. Ignores link-local and multicast
# routes.
function route_rules_count(path, column, interfaces,   line, word, rows, new_count) {
  while (rows++ < 500 && (getline line <path) > 0) {
    if (split(line, word) && (column == 1 || line !~ /^f[ef]/)) new_count += !interfaces[word[column]]++
  }
  close(path)
  return new_count
}
