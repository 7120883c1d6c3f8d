# Prints the protocol counters of every namespace.
#
# snmp6 has one counter per line and is converted to a header and a row like the other files. Each header is printed
# only once for all namespaces, and not again in the last sample: headers are the longest part, and always the same.

# Prints "PATH:VALUES" for each group of counters, or "idle NAMESPACE".
function tcp_ext(   i, k, word_count, groups, group, path, shown, wanted, names, values, word, previous_count, found,
    value_index) {
  spaces()
  for (word_count = split(TCP_EXT_IPV6_COUNTERS, word); word_count; word_count--) wanted[word[word_count]] = 1
  groups = split("TcpExt IpExt Ip Icmp Tcp Udp", group)
  for (i = 1; i <= SPACES; i++) {
    if (is_idle(i)) {
      say("idle " ID[i])
      continue
    }
    for (k = 1; k <= groups; k++) {
      path = net(i, group[k] ~ /Ext/ ? "netstat" : "snmp")
      if (counter_table(path, group[k])) tcp_ext_print(path, group[k], NAMES, NUMBERS, shown)
    }
    path = net(i, "snmp6")
    word_count = split(file_text(path), word)
    values = ""
    if (word_count != previous_count) {
      # the file has the same layout in every namespace, unless the namespace is gone
      previous_count = word_count
      names = ""
      found = 0
      for (k = 1; k < word_count; k += 2) {
        if (word[k] in wanted) {
          names = names " " word[k]
          value_index[++found] = k + 1
        }
      }
    }
    for (k = 1; k <= found; k++) values = values " " word[value_index[k]]
    if (names != "") tcp_ext_print(path, "Six", "Six:" names, "Six:" values, shown)
  }
}

# Prints a row of values, after its header if that is new.
function tcp_ext_print(path, group, names, values, shown) {
  if (names != shown[group] && (SAMPLE == 1 || shown[group] != "")) say(names)
  shown[group] = names
  say(path ":" values)
}
