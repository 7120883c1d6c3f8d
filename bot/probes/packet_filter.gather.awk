# Counts the packets that the IP layer lost without counting a reason, and requests the firewall rules if any were.
#
# IPVS takes packets out of the IP layer, which looks like a loss, so IPVS directors are skipped.

function packet_filter(   k, word, tools, path, now, line, before, user, lost, unsent, bridged, deaf,
    ever4, ever6) {
  tools = (ROWS["/proc/net/ip_tables_names"] ? " ip" : "") (ROWS["/proc/net/ip6_tables_names"] ? " ip6" : "")
  # only root can list the tables, but any user can read the loss counters
  while ((getline line <"/proc/self/status") > 0) if (line ~ /^Uid:/ && split(line, word)) user = word[3]
  close("/proc/self/status"); if (user + 0) tools = " closed"
  for (k = 0; (getline line <"/proc/net/ip_vs") > 0 && k < 4; k++) ;
  close("/proc/net/ip_vs")
  if (!OWN || k > 3) { say("lost 0 0"); return }
  line = "InDelivers InHdrErrors InAddrErrors InUnknownProtos InDiscards ReasmReqds"; path = net(OWN, "snmp")
  now[1] = packet_filter_sum(path, "Ip", "InReceives ReasmOKs") - packet_filter_sum(path, "Ip", line " ForwDatagrams")
  now[2] = counter(path, "Ip", "OutTransmits")
  if (now[2] != "") now[2] = packet_filter_sum(path, "Ip", "OutRequests ForwDatagrams") - now[2]
  path = net(OWN, "netstat")
  now[1] -= packet_filter_sum(path, "IpExt", "InNoRoutes InTruncatedPkts")
  now[1] -= counter(path, "TcpExt", "IPReversePathFilter")
  path = net(OWN, "snmp6")
  # IPv6 also discards multicast for groups that the host has not joined, without counting a reason
  line = line " OutForwDatagrams InNoRoutes InTruncatedPkts InTooBigErrors InMcastPkts"
  now[3] = packet_filter_sum(path, "", "InReceives ReasmOKs") - packet_filter_sum(path, "", line)
  now[4] = counter6(path, "Ip6OutTransmits")
  if (now[4] != "") now[4] = packet_filter_sum(path, "", "OutRequests OutForwDatagrams") - now[4]
  now[5] = counter6(path, "Ip6InMcastPkts") + 0; now[6] = packet_filter_sum(path, "", "InDelivers OutForwDatagrams")
  bridged = packet_filter_bridged()
  if (SAMPLE == 1) {
    carry(sprintf("undelivered %.0f %.0f %.0f %.0f %.0f %.0f", now[1], now[2], now[3], now[4], now[5], now[6]))
    return
  }
  for (k = 1; k <= LINES && !before; k++) before = split(CARRIED[k], word) == 7 && word[1] == "undelivered"
  ever4 = packet_filter_more(now[1]) + packet_filter_more(now[2] + 0)
  ever6 = packet_filter_more(now[3]) + packet_filter_more(now[4] + 0)
  for (k = 1; k <= 6; k++) now[k] = before ? packet_filter_more(now[k] - word[k + 1]) : 0
  # if neighbor solicitations are denied, multicast is all that arrives
  deaf = now[5] >= 2 && !now[6] && tools != " closed"
  deaf = deaf && file_text("/proc/net/if_inet6") ~ /\n[0-9a-f]+ [0-9a-f]+ [0-9a-f]+ 00 /
  unsent = now[2] + now[4]; lost = now[1] + now[3] + unsent
  say(sprintf("lost %.0f %.0f", lost, unsent) bridged)
  say(sprintf("ever %.0f", ever4 + ever6))
  ever4 = ever4 >= PACKET_FILTER_MIN_EVER; ever6 = ever6 >= PACKET_FILTER_MIN_EVER
  if (lost >= 3) carry("swallowed")
  if (lost < PACKET_FILTER_MIN_LOST && bridged == "" && !deaf) {
    # nothing is being lost now, but the next visit compares the totals of the rules
    line = (ever4 ? " also ip" : "") (ever6 ? " also ip6" : "")
    if (line != "" && tools != " closed") ask("totals" tools line)
    return
  }
  line = (now[1] + now[2] || bridged != "" ? " family ip" : "") (now[3] + now[4] ? " family ip6" : "")
  if (ever4 && line !~ / ip( |$)/) line = line " also ip"
  if ((deaf || ever6) && line !~ /6/) line = line " also ip6"
  ask(substr(tools line, 2))
  for (k = 1; k <= SPACES; k++) if (k != OWN) ask("guest " ID[k] " " PID[k])
}
# A frame that br_netfilter drops never reaches the IP layer, so this compares what enters each bridge with what leaves.
# It compares bytes, because GRO merges packets. Returns a bridge that lost a quarter, with a space before its name.
function packet_filter_bridged(   k, on, word, path, bridge, entered, left, found) {
  getline on <(path = "/proc/sys/net/bridge/bridge-nf-call-iptables"); close(path)
  if (on + 0) for (k = 3; k <= ROWS["/proc/net/dev"]; k++) {
    split(" " ROW["/proc/net/dev", k], word, /[ :]+/); path = "/sys/class/net/" word[2] "/master/uevent"
    # the bridge's own counters leave out the Ethernet header of what it receives
    entered[word[2]] += low_digits(word[11]); left[word[2]] += low_digits(word[3]) + 14 * low_digits(word[4])
    if (!(path in ROWS) || ROW[path, 1] != "DEVTYPE=bridge") continue
    bridge[path = substr(ROW[path, 2], 11)]; entered[path] += low_digits(word[3]); left[path] += low_digits(word[11])
  }
  if (SAMPLE == 1) for (k in bridge) carry(sprintf("bridged %s %.0f %.0f", k, entered[k], left[k]))
  else for (k = 1; k <= LINES; k++) if (CARRIED[k] ~ /^bridged / && split(CARRIED[k], word) && word[2] in bridge) {
    on = entered[word[2]] - word[3]
    if (on - left[word[2]] + word[4] > (on > 1000 ? on / 4 : 250)) found = " " word[2]
  }
  return found
}
function packet_filter_sum(path, group, names,   n, word, total) {
  for (n = split(names, word, " "); n; n--)
    total += group ? counter(path, group, word[n]) : counter6(path, "Ip6" word[n])
  return total
}
function packet_filter_more(n) { return n > 0 ? n : 0 }
