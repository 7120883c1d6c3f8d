# Finds the default routes in /proc/net/route and ipv6_route.

# Returns whether the words of a row of /proc/net/route or ipv6_route are those of a default route.
function is_default_route(word,   destination6, prefix_length6, destination4, mask4) {
  destination6 = word[1]
  prefix_length6 = destination4 = word[2]
  mask4 = word[8]
  return prefix_length6 == "00" ? destination6 ~ /^0+$/ : destination4 mask4 == "0000000000000000"
}

# Fills two arrays with the default routes in one of those files that lead somewhere, and returns their number.
function default_routes(path, interfaces, gateways,   line, word, is_ipv6, interface, count) {
  is_ipv6 = path ~ /ipv6_route$/
  while ((getline line <path) > 0 && split(line, word)) {
    # IPv4 routes are sorted by their destination and then by preference, and a router may have a million.
    if (!is_ipv6 && word[2] !~ /^(Destination|0+)$/) break
    interface = word[is_ipv6 ? 10 : 1]
    if (!is_default_route(word) || interface == "*" || interface == "lo") continue
    interfaces[++count] = interface
    gateways[count] = word[is_ipv6 ? 5 : 3]
  }
  close(path)
  return count + 0
}
