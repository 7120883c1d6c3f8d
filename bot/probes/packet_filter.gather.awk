# Counts the packets that IP lost without a reason, and requests the firewall rules if there are any.
#
# A kernel without /proc/modules has no loadable modules, so running nft cannot load one. IPVS takes packets out of the
# IP layer, which looks like a loss, so nothing is concluded on a director.

function packet_filter(   k, word, tools, path, lost, unsent, line, before, user) {
  tools = (ROWS["/proc/net/ip_tables_names"] ? " ip" : "") (ROWS["/proc/net/ip6_tables_names"] ? " ip6" : "")
  if (ROWS["/sys/module/nf_tables/refcnt"] || (getline line <"/proc/modules") < 0) tools = tools " nft"
  close("/proc/modules")
  # only root can list the tables, but any user can read the loss counters
  while ((getline line <"/proc/self/status") > 0) if (line ~ /^Uid:/ && split(line, word)) user = word[3]
  close("/proc/self/status"); if (user + 0) tools = " closed"
  for (k = 0; (getline line <"/proc/net/ip_vs") > 0 && k < 4; k++) ;
  close("/proc/net/ip_vs")
  if (!OWN || tools == "" || k > 3) { say("lost 0 0"); return }
  path = net(OWN, "snmp")
  lost = packet_filter_sum(path, "Ip", "InReceives ReasmOKs") - packet_filter_sum(path, "Ip", \
    "InDelivers ForwDatagrams InHdrErrors InAddrErrors InUnknownProtos InDiscards ReasmReqds")
  unsent = counter(path, "Ip", "OutTransmits")
  if (unsent != "") unsent = packet_filter_sum(path, "Ip", "OutRequests ForwDatagrams") - unsent
  path = net(OWN, "netstat")
  lost -= packet_filter_sum(path, "IpExt", "InNoRoutes InTruncatedPkts")
  lost -= counter(path, "TcpExt", "IPReversePathFilter")
  if (SAMPLE == 1) { carry("undelivered " lost " " unsent + 0); return }
  for (k = 1; k <= LINES && !before; k++) before = split(CARRIED[k], word) == 3 && word[1] == "undelivered"
  lost = before ? packet_filter_more(lost - word[2]) + packet_filter_more(unsent - word[3]) : 0
  say("lost " lost " " (before ? packet_filter_more(unsent - word[3]) : 0))
  if (lost < 2) return
  ask(substr(tools, 2))
  for (k = 1; k <= SPACES; k++) if (k != OWN) ask("guest " ID[k] " " PID[k])
}
function packet_filter_sum(path, group, names,   n, word, total) {
  for (n = split(names, word, " "); n; n--) total += counter(path, group, word[n])
  return total
}
function packet_filter_more(n) { return n > 0 ? n : 0 }
