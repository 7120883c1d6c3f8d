# Selects the namespaces that have unresolved neighbours.
#
# The host's own neighbour table is always read. Reading one makes the kernel walk the entries of all namespaces, so the
# others are only read if they ever sent an ICMP unreachable message.

# Requests "NAMESPACE PID IPV4_ADDRESSES CHECK_IPV6", with "-" for a family without suspects.
function next_hops(   i, k, word, netns_id, address, has_baseline, before, pending, ipv4, ipv6, records) {
  spaces()
  index_records("unreached", before)
  for (k = read_records("unresolved", records); k; k--) {
    split(records[k], word)
    netns_id = word[1]
    address = word[2]
    has_baseline = before[netns_id, address] = pending[netns_id] = 1
  }
  if (SAMPLE == 1) carry("unresolved")
  for (i = 1; i <= SPACES; i++) {
    if (!is_idle(i) || !has_baseline || ID[i] in pending) {
      ipv4 = ""
      if (i == OWN || counter(net(i, "snmp"), "Icmp", "OutDestUnreachs") > 0) {
        ipv4 = next_hops_ipv4(i, before, has_baseline)
      }
      ipv6 = counter6(net(i, "snmp6"), "Icmp6OutDestUnreachs") + 0
      if (SAMPLE == 1) {
        if (ipv6 > 0) carry("unreached " ID[i] " " ipv6)
        continue
      }
      ipv6 = ipv6 > (i == OWN ? 0 : before[ID[i]] + 0)
      if (ipv4 != "" || ipv6) ask(ID[i] " " PID[i] " " (ipv4 == "" ? "-" : ipv4) " " (ipv6 ? "yes" : "-"))
    }
  }
}

# Returns the IPv4 neighbors that are unresolved in both samples, separated by commas.
function next_hops_ipv4(i, before, has_baseline,   path, line, word, unresolved_count, found, address, flags) {
  path = net(i, "arp")
  while ((getline line <path) > 0) {
    split(line, word)
    address = word[1]
    flags = word[3]
    if (flags != "0x0" || unresolved_count++ >= 100) continue
    if (SAMPLE == 1) {
      # any user can create namespaces with unresolved entries, and $CARRY is shared by all probes
      if (i == OWN || next_hops_carried++ < NEXT_HOPS_MAX_CARRIED) carry("unresolved " ID[i] " " address)
    } else if (!has_baseline || (ID[i], address) in before) {
      found = found "," address
    }
  }
  close(path)
  return substr(found, 2)
}
