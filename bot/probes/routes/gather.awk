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
function routes_print_ipv4(path,   read_status, line, word, seen, has_gateway, link, destination, gateway, flags,
    metric, mask, mtu) {
  while ((read_status = (getline line <path)) > 0) {
    split(line, word)
    link = word[1]
    destination = word[2]
    gateway = word[3]
    flags = word[4] # 0x0200 is RTF_REJECT
    metric = word[7]
    mask = word[8]
    mtu = word[9]
    if (link == "Iface") continue
    if (destination == "00000000" && gateway != "00000000") has_gateway = 1
    if (is_default_route(word) || flags ~ /^0[2367ABEFabef]..$/) {
      say(path ":" link " " destination " " gateway " " flags " " metric " " mask " " mtu)
    } else if (!(link in seen)) {
      say(path ":" link)
    }
    seen[link] = 1
  }
  close(path)
  if (!read_status) say(path ":Iface")
  return has_gateway
}

# Prints a table's default routes and interfaces. Ignores link-local and multicast routes, which every interface has.
function routes_print_ipv6(path,   line, word, seen, next_hop, metric, flags, link) {
  while ((getline line <path) > 0) {
    if (line ~ /^f[ef]/ || !split(line, word)) continue
    next_hop = word[5]
    metric = word[6]
    flags = word[9]
    link = word[10]
    if (link == "lo") continue
    if (is_default_route(word)) say(path ":" link " " next_hop " " metric " " flags)
    else if (!seen[link]++) say(path ":" link)
  }
  close(path)
}
