# Counts the packets that the IP layer lost without counting a reason, and requests the firewall rules if any were.
#
# IPVS takes packets out of the IP layer, which looks like a loss, so IPVS directors are skipped.

# Prints "lost" and "ever" counts, and requests the tools, families and containers to inspect.
function packet_filter(   k, word, tools, path, count, line, has_baseline, user, lost, unsent, bridged,
    only_multicast, total_lost4, total_lost6, records, names) {
  tools = (ROWS["/proc/net/ip_tables_names"] ? " ip" : "") (ROWS["/proc/net/ip6_tables_names"] ? " ip6" : "")
  # only root can list the tables, but any user can read the loss counters
  while ((getline line <"/proc/self/status") > 0) {
    if (line ~ /^Uid:/ && split(line, word)) user = word[3]
  }
  close("/proc/self/status")
  if (user + 0) tools = " closed"
  # The header has three lines, so a fourth is a virtual service.
  k = 0
  while ((getline line <"/proc/net/ip_vs") > 0 && k < 4) k++
  close("/proc/net/ip_vs")
  if (!OWN || k > 3) {
    say("lost 0 0")
    return
  }
  # `count` has the packets lost on input and output by family, and the IPv6 packets received as multicast and passed on.
  line = "InDelivers InHdrErrors InAddrErrors InUnknownProtos InDiscards ReasmReqds"
  path = net(OWN, "snmp")
  count["in4"] = packet_filter_sum(path, "Ip", "InReceives ReasmOKs") - packet_filter_sum(path, "Ip",
    line " ForwDatagrams")
  count["out4"] = counter(path, "Ip", "OutTransmits")
  if (count["out4"] != "") {
    count["out4"] = packet_filter_sum(path, "Ip", "OutRequests ForwDatagrams") - count["out4"]
  }
  path = net(OWN, "netstat")
  count["in4"] -= packet_filter_sum(path, "IpExt", "InNoRoutes InTruncatedPkts")
  count["in4"] -= counter(path, "TcpExt", "IPReversePathFilter")
  path = net(OWN, "snmp6")
  # IPv6 also discards multicast for groups that the host has not joined, without counting a reason
  line = line " OutForwDatagrams InNoRoutes InTruncatedPkts InTooBigErrors InMcastPkts"
  count["in6"] = packet_filter_sum(path, "", "InReceives ReasmOKs") - packet_filter_sum(path, "", line)
  count["out6"] = counter6(path, "Ip6OutTransmits")
  if (count["out6"] != "") {
    count["out6"] = packet_filter_sum(path, "", "OutRequests OutForwDatagrams") - count["out6"]
  }
  count["multicast6"] = counter6(path, "Ip6InMcastPkts") + 0
  count["passed6"] = packet_filter_sum(path, "", "InDelivers OutForwDatagrams")
  bridged = packet_filter_bridged()
  if (SAMPLE == 1) {
    carry(sprintf("undelivered %.0f %.0f %.0f %.0f %.0f %.0f", count["in4"], count["out4"], count["in6"],
      count["out6"], count["multicast6"], count["passed6"]))
    return
  }
  has_baseline = read_records("undelivered", records) && split(records[1], word) == 6
  total_lost4 = packet_filter_positive(count["in4"]) + packet_filter_positive(count["out4"] + 0)
  total_lost6 = packet_filter_positive(count["in6"]) + packet_filter_positive(count["out6"] + 0)
  for (k = split("in4 out4 in6 out6 multicast6 passed6", names); k; k--) {
    count[names[k]] = has_baseline ? packet_filter_positive(count[names[k]] - word[k]) : 0
  }
  # if neighbor solicitations are denied, multicast is all that arrives
  only_multicast = count["multicast6"] >= 2 && !count["passed6"] && tools != " closed"
  only_multicast = only_multicast && file_text("/proc/net/if_inet6") ~ /\n[0-9a-f]+ [0-9a-f]+ [0-9a-f]+ 00 /
  unsent = count["out4"] + count["out6"]
  lost = count["in4"] + count["in6"] + unsent
  say(sprintf("lost %.0f %.0f", lost, unsent) bridged)
  say(sprintf("ever %.0f", total_lost4 + total_lost6))
  total_lost4 = total_lost4 >= PACKET_FILTER_MIN_EVER
  total_lost6 = total_lost6 >= PACKET_FILTER_MIN_EVER
  if (lost >= 3) carry("swallowed")
  if (lost < PACKET_FILTER_MIN_LOST && bridged == "" && !only_multicast) {
    # nothing is being lost now, but the next visit compares the totals of the rules
    line = (total_lost4 ? " also ip" : "") (total_lost6 ? " also ip6" : "")
    if (line != "" && tools != " closed") ask("totals" tools line)
    return
  }
  line = count["in4"] + count["out4"] || bridged != "" ? " family ip" : ""
  if (count["in6"] + count["out6"]) line = line " family ip6"
  if (total_lost4 && line !~ / ip( |$)/) line = line " also ip"
  if ((only_multicast || total_lost6) && line !~ /6/) line = line " also ip6"
  ask(substr(tools line, 2))
  for (k = 1; k <= SPACES; k++) {
    if (k != OWN) ask("guest " ID[k] " " PID[k])
  }
}

# A frame that br_netfilter drops never reaches the IP layer, so this compares what enters each bridge with what leaves.
# It compares bytes, because GRO merges packets. Returns a bridge that lost a quarter, with a space before its name.
function packet_filter_bridged(   k, is_filtering, word, path, bridge, entered, left, found, records, count,
    entered_since, left_since, bridge_name, link, rx_bytes, rx_packets, tx_bytes) {
  path = "/proc/sys/net/bridge/bridge-nf-call-iptables"
  getline is_filtering <path
  close(path)
  if (is_filtering + 0) {
    for (k = 3; k <= ROWS["/proc/net/dev"]; k++) {
      split(" " ROW["/proc/net/dev", k], word, /[ :]+/)
      link = word[2]
      rx_bytes = low_digits(word[3])
      rx_packets = low_digits(word[4])
      tx_bytes = low_digits(word[11])
      path = "/sys/class/net/" link "/master/uevent"
      # the bridge's own counters leave out the Ethernet header of what it receives
      entered[link] += tx_bytes
      left[link] += rx_bytes + 14 * rx_packets
      if (!(path in ROWS) || ROW[path, 1] != "DEVTYPE=bridge") continue
      bridge_name = substr(ROW[path, 2], 11)
      bridge[bridge_name]
      entered[bridge_name] += rx_bytes
      left[bridge_name] += tx_bytes
    }
  }
  count = read_records("bridged", records)
  if (SAMPLE == 1) {
    for (k in bridge) carry(sprintf("bridged %s %.0f %.0f", k, entered[k], left[k]))
  } else {
    for (k = 1; k <= count; k++) {
      if (!split(records[k], word) || !(word[1] in bridge)) continue
      bridge_name = word[1]
      entered_since = entered[bridge_name] - word[2]
      left_since = left[bridge_name] - word[3]
      if (entered_since - left_since > (entered_since > 1000 ? entered_since / 4 : 250)) found = " " bridge_name
    }
  }
  return found
}

# Returns the sum of the named counters. An empty group means snmp6.
function packet_filter_sum(path, group, names,   name_index, word, total) {
  for (name_index = split(names, word, " "); name_index; name_index--) {
    total += group ? counter(path, group, word[name_index]) : counter6(path, "Ip6" word[name_index])
  }
  return total
}

# Returns the number, or 0 if it is negative.
function packet_filter_positive(value) { return value > 0 ? value : 0 }
