# Prints the protocol counters of every namespace.
#
# snmp6 has one counter per line and is converted to a header and a row like the other files. Each header is printed
# only once for all namespaces, and not again in the last sample: headers are the longest part, and always the same.

# Prints "PATH:VALUES" for each group of counters, or "idle NAMESPACE".
function tcp_ext(   i, k, n, groups, group, path, shown, wanted, names, values, word, words, found, at) {
  spaces()
  for (n = split(TCP_EXT_IPV6_COUNTERS, word); n; n--) wanted[word[n]] = 1
  groups = split("TcpExt IpExt Ip Icmp Tcp Udp", group)
  for (i = 1; i <= SPACES; i++) {
    if (is_idle(i)) { say("idle " ID[i]); continue }
    for (k = 1; k <= groups; k++) {
      path = net(i, group[k] ~ /Ext/ ? "netstat" : "snmp")
      if (counter_table(path, group[k])) tcp_ext_print(path, group[k], NAMES, NUMBERS, shown)
    }
    path = net(i, "snmp6"); n = split(file_text(path), word); values = ""
    if (n != words) { # the file has the same layout in every namespace, unless the namespace is gone
      words = n; names = ""; found = 0
      for (k = 1; k < n; k += 2) if (word[k] in wanted) { names = names " " word[k]; at[++found] = k + 1 }
    }
    for (k = 1; k <= found; k++) values = values " " word[at[k]]
    if (names != "") tcp_ext_print(path, "Six", "Six:" names, "Six:" values, shown)
  }
}

# Prints a row of values, after its header if that is new.
function tcp_ext_print(path, group, names, values, shown) {
  if (names != shown[group] && (SAMPLE == 1 || shown[group] != "")) say(names)
  shown[group] = names; say(path ":" values)
}
