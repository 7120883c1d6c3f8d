# Prints the protocol counters of every namespace.
#
# snmp6 has one counter per line and is converted to a header and a row like the other files. Each header is printed
# only once for all namespaces, and not again in the last sample: headers are the longest part, and always the same.

function tcp_ext(   i, k, n, part, path, line, name, shown, wanted, names, values, word) {
  spaces()
  n = split(TCP_EXT_IPV6_COUNTERS, word)
  for (k = 1; k <= n; k++) wanted[word[k]] = 1
  for (i = 1; i <= SPACES; i++) {
    for (part = 1; part <= 2; part++) {
      path = net(i, part == 1 ? "netstat" : "snmp"); n = ROWS[path]
      for (k = 1; k < n; k++) {
        line = ROW[path, k]; name = substr(line, 1, index(line, ":"))
        if (name !~ /^(Tcp|TcpExt|Ip|IpExt|Icmp|Udp):$/ || index(ROW[path, k + 1], name) != 1) continue
        if (line != shown[name]) { if (SAMPLE == 1 || shown[name] != "") say(line); shown[name] = line }
        say(path ":" ROW[path, ++k])
      }
    }
    path = net(i, "snmp6"); n = split(SIX[path], word); names = values = ""
    for (k = 1; k < n; k += 2)
      if (word[k] in wanted) { names = names " " word[k]; values = values " " word[k + 1] }
    if (names == "") continue
    if (names != shown["Six:"]) { if (SAMPLE == 1 || shown["Six:"] != "") say("Six:" names); shown["Six:"] = names }
    say(path ":Six:" values)
  }
}
