# Prints the default and reject routes of every namespace, and each interface that has routes.
#
# The file is empty in a namespace that never had a route, so a header line is printed for every readable file. The
# first two namespaces with a gateway are carried for `forwarding`.

# Prints "PATH:ROUTE" lines for all namespaces.
function routes(   i, gateways) {
  spaces()
  for (i = 1; i <= SPACES; i++) {
    if (routes_print_ipv4(net(i, "route")) && gateways++ < 2) carry("gateway " ID[i])
    routes_print_ipv6(net(i, "ipv6_route"))
  }
}

# Prints a table's selected routes, and returns whether it has a default gateway.
function routes_print_ipv4(path,   read_status, line, word, seen, gateway) {
  while ((read_status = (getline line <path)) > 0) {
    split(line, word)
    # The columns are Iface, Destination, Gateway, Flags (0x0200 is RTF_REJECT), RefCnt, Use, Metric, Mask and MTU.
    if (word[1] == "Iface") continue
    if (word[2] == "00000000" && word[3] != "00000000") gateway = 1
    if (is_default_route(word) || word[4] ~ /^0[2367ABEFabef]..$/) {
      say(path ":" word[1] " " word[2] " " word[3] " " word[4] " " word[7] " " word[8] " " word[9])
    } else if (!(word[1] in seen)) {
      say(path ":" word[1])
    }
    seen[word[1]] = 1
  }
  close(path)
  if (!read_status) say(path ":Iface")
  return gateway
}

# Prints a table's default routes and interfaces. Ignores link-local and multicast routes, which every interface has.
function routes_print_ipv6(path,   line, word, seen) {
  while ((getline line <path) > 0) {
    if (line !~ /^f[ef]/ && split(line, word) && word[10] != "lo") {
      # These columns are the interface, next hop, metric and flags.
      if (is_default_route(word)) say(path ":" word[10] " " word[5] " " word[6] " " word[9])
      else if (!seen[word[10]]++) say(path ":" word[10])
    }
  }
  close(path)
}
