# Prints the host's rp_filter settings, and selects the namespaces in which the filter dropped packets.

# Prints the host's settings, and requests "NAMESPACE PID" for the selected namespaces.
function rp_filter(   i, path, part, interface) {
  if (OWN) say("in " ID[OWN])
  for (path in ROWS) {
    if (OWN && path ~ /^\/proc\/sys\/net\/ipv4\/conf\/[^\/]+\/rp_filter$/) {
      split(path, part, "/")
      interface = part[7]
      say(interface "/rp_filter:" ROW[path, 1])
    }
  }
  for (i = 1; i <= SPACES; i++) {
    if (i != OWN && counter(net(i, "netstat"), "TcpExt", "IPReversePathFilter") > 0) ask(ID[i] " " PID[i])
  }
}
