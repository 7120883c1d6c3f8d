# Reads kube-proxy's rules in any mode, and prints a line for each Service port with a local endpoint or without any.
#
# A port is empty only if kube-proxy says so in a rule. `unread COUNT` has those whose rules are unfamiliar.
# It also prints the addresses and listeners of each network namespace, and its connections to these ports.

# Returns the word that follows a keyword in the current line.
function word_after(word,   found) {
  if (match($0, " " word " [^ ]+")) {
    found = substr($0, RSTART, RLENGTH)
    sub(/.* /, "", found)
  }
  return found
}

# Returns ADDRESS:PORT, with brackets for IPv6.
function format_endpoint(address, port) { return (address ~ /:/ ? "[" address "]" : address) ":" port }

# Adds ADDRESS:PORT/PROTOCOL to a Service port.
function add_frontend(key, name, frontend) {
  if (frontend !~ /^[][0-9A-Fa-f.:]*:[0-9A-F]+\/[a-z]+$/) {
    unread++
    return
  }
  if (!(key in NAMES)) ORDER[++KEYS] = key
  NAMES[key] = name
  if (!((key, frontend) in SEEN)) {
    SEEN[key, frontend]
    FRONTENDS[key] = FRONTENDS[key] "," frontend
  }
}

# Returns the namespace of the pod with this address, or "" if it is not on this node.
function find_namespace(endpoint) {
  sub(/:[^:]*$/, "", endpoint)
  if (!(endpoint in LOCAL)) {
    gsub(/[][]/, "", endpoint)
    endpoint = hexadecimal(endpoint)
  }
  return endpoint in LOCAL ? LOCAL[endpoint] : ""
}

# Returns the Service port in the name of a chain.
function service_port_of(chain) {
  sub(/^[a-z]+-[A-Z0-9]+-/, "", chain)
  return chain
}

# Adds an endpoint to a Service port, once.
function add_endpoint(key, endpoint) {
  if ((key, endpoint) in SEEN) return
  SEEN[key, endpoint]
  TARGETS[key] = TARGETS[key] " " endpoint
  ENDPOINT[endpoint] = endpoint
}

# Adds the endpoints in `dnat to ADDRESS:PORT`, or in a map of `ADDRESS . PORT`.
function add_inline_endpoints(key, rule,   word, address, port) {
  if (match(rule, / to ([0-9.]+|\[[0-9a-f:]+\]):[0-9]+( |$)/) && split(substr(rule, RSTART, RLENGTH), word)) {
    add_endpoint(key, word[2])
  }
  for (; match(rule, / : [0-9a-f]*[.:][0-9a-f.:]+ \. [0-9]+[ ,]/); rule = substr(rule, RSTART + RLENGTH)) {
    split(substr(rule, RSTART, RLENGTH - 1), word)
    address = word[2]
    port = word[4]
    add_endpoint(key, format_endpoint(address, port))
  }
}

# Loads the DNAT rules of a whole family, once, because nft is as slow for one chain as for all.
function read_rules(family,   command, line, word, chain) {
  command = "nft list table " family " kube-proxy 2>/dev/null"
  if (!LISTED[family]++) {
    while ((command | getline line) > 0) {
      if (line ~ /^\tchain / && split(line, word)) chain = word[2]
      sub(/( comment "|#).*/, "", line)
      if (line !~ /[ \t]dnat /) continue
      LIVE[family "," chain]
      if (chain ~ /^(service|local)-/) add_inline_endpoints(family "," service_port_of(chain), line)
    }
  }
}

# Returns whether a chain is empty. kube-proxy flushes a stale chain, and deletes it only at a later sync.
function is_flushed(chain) {
  if (chain !~ /^ip6?,/) return 0
  read_rules(substr(chain, 1, index(chain, ",") - 1))
  return !(chain in LIVE)
}

# Prints the listeners of a TCP table, and stores its connections in PEERS. Listeners come first, so the limit cuts off
# only connections.
function read_sockets(path,   line, word, rows, local_end, peer_end, state) {
  while ((getline line <path) > 0 && rows++ < 3000 && split(line, word)) {
    local_end = word[2]
    peer_end = word[3]
    state = word[4]
    if (is_listen_state(state)) {
      print "listens", local_end
      if (sub(/^0+:/, "", local_end)) OPEN[NAMESPACE, local_end]
    }
    if (state ~ /^0[12]/) PEERS["peer " NAMESPACE " " peer_end " " (state == "02" ? "waiting" : "open")]
  }
  close(path)
}

# Prints the addresses in a /proc/PID/net/ directory, and stores them in LOCAL.
function read_addresses(net,   line, last, word, scope) {
  while ((getline line <(net "fib_trie")) > 0) {
    if (split(line, word) && word[1] == "|--") {
      last = word[2]
    } else if (line ~ /\/32 host LOCAL/ && last !~ /^127\./) {
      LOCAL[hexadecimal(last)] = NAMESPACE
      print "address", last
    }
  }
  while ((getline line <(net "if_inet6")) > 0) {
    split(line, word)
    scope = word[4] # 00 is global
    if (scope == "00") {
      last = word[1]
      gsub(/..../, ":&", last)
      LOCAL["[" substr(last, 2) "]"] = NAMESPACE
      print "address", substr(last, 2)
    }
  }
  close(net "fib_trie")
  close(net "if_inet6")
}

# Prints a Service's line. Also notes its ports, which IPVS gives in hexadecimal.
function report(line,   part_count, part, k) {
  print line
  part_count = split(line, part, /[ ,:\/]/)
  for (k = 1; k <= part_count; k++) PORTS[mode == "ipvs" ? part[k] : sprintf("%04X", part[k])]
}
BEGIN {
  word_count = split(ENVIRON["NETNS"], word)
  for (i = 1; i < word_count; i += 3) {
    NAMESPACE = word[i]
    print "namespace", NAMESPACE
    net = "/proc/" word[i + 1] "/net/"
    if (word[i] != ENVIRON["NETNS_SELF"]) read_addresses(net)
    read_sockets(net "tcp")
    read_sockets(net "tcp6")
  }
}

/^IP Virtual Server/ { mode = "ipvs" }
/^(TCP|UDP|SCTP) / {
  key = $1 $2
  EMPTY[key]
  add_frontend(key, "-", $2 "/" tolower($1))
}
/^  -> [0-9A-F[]/ {
  TARGETS[key] = TARGETS[key] " " $2
  ENDPOINT[$2] = $2
}

# In large clusters only these chains have comments. The other chains of a Service port end in the same hash.
/^-A KUBE-(SERVICES|NODEPORTS|EXTERNAL-SERVICES) .*--comment "[^ ]*\/.*(-j KUBE-(SVC|SVL|EXT|FW)-| has no endpoints")/ {
  name = substr(word_after("--comment"), 2)
  sub(/"$/, "", name)
  address = word_after("-d")
  sub(/\/.*/, "", address)
  key = word_after("-j")
  sub(/.*-/, "", key)
  if (/has no endpoints"/) EMPTY[key = name]
  add_frontend(key, name, format_endpoint(address ~ /^127\./ ? "" : address,
    word_after("--dport")) "/" word_after("-p"))
  if (mode == "") mode = "iptables-save"
}
/^-A KUBE-SV[CL]-.* -j KUBE-SEP-/ {
  key = substr($2, 10)
  TARGETS[key] = TARGETS[key] " " word_after("-j")
}
/^-A KUBE-SEP-.* -j DNAT / { ENDPOINT[$2] = word_after("--to-destination") }
/^-A CNI-DN-.* -j DNAT / {
  key = word_after("--to-destination")
  TARGETS[key] = ENDPOINT[key] = key
  add_frontend(key, "hostPort", ":" word_after("--dport") "/" word_after("-p"))
}

/^table ip6? kube-proxy/ {
  mode = "nftables"
  family = $2
}
/^\t(map|chain) / { block = $2 }
block ~ /^(service|no-endpoint)-(ips|services|nodeports)$/ && / : / && $1 !~ /^(type|typeof|comment)$/ {
  # An element's key is "ADDRESS . PROTOCOL . PORT", or "PROTOCOL . PORT" for a NodePort.
  sub(/^.*\{/, "")
  sub(/ *[,}] *$/, "")
  offset = $4 == "." ? 2 : 0
  frontend = format_endpoint(offset ? $1 : "", $(offset + 3)) "/" $(offset + 1)
  if (block ~ /^no/) {
    # `drop` is for a Service whose endpoints are all on other nodes
    key = word_after("comment")
    gsub(/"/, "", key)
    if (/ : (goto|jump) reject/) {
      EMPTY[key]
      add_frontend(key, key == "" ? "-" : key, frontend)
    } else if (!/ : drop/) {
      unread++
    }
  } else if (split(key = service_port_of(word_after("(goto|jump)")), word, "/") < 3) {
    unread++
  } else {
    service_namespace = word[1]
    service_name = word[2]
    add_frontend(family "," key, service_namespace "/" service_name, frontend)
  }
}
/^\tchain endpoint-[-A-Za-z0-9\/]+__[0-9a-f.]+\/[0-9]+ / {
  split($2, word, "__")
  key = family "," service_port_of(word[1])
  split(word[2], word, "/")
  pod_address = word[1]
  pod_port = word[2]
  if (family == "ip6") gsub(/\./, ":", pod_address)
  TARGETS[key] = TARGETS[key] " " family "," $2
  ENDPOINT[family "," $2] = format_endpoint(pod_address, pod_port)
  pod_namespace = find_namespace(format_endpoint(pod_address, pod_port))
  if (pod_namespace != "" && !((pod_namespace, sprintf("%04X", pod_port)) in OPEN)) SUSPECT[key]
}

END {
  if (mode != "") print "mode", mode
  for (i = 1; i <= KEYS; i++) {
    key = ORDER[i]
    line = "service " NAMES[key] " " substr(FRONTENDS[key], 2)
    # Since 1.36, only Services with session affinity have endpoint chains.
    if (key ~ /^ip6?,/ && (TARGETS[key] == "" || key in SUSPECT)) read_rules(substr(key, 1, index(key, ",") - 1))
    word_count = split(TARGETS[key], word)
    if (!word_count && !(key in EMPTY)) unread++
    else if (!word_count && empty_count++ < most) report(line)
    for (k = 1; k <= word_count; k++) {
      if (ENDPOINT[word[k]] == "") {
        unread++
        continue
      }
      if (find_namespace(ENDPOINT[word[k]]) == "" || key in SUSPECT && is_flushed(word[k])) continue
      if (local_count++ < most) report(line " " ENDPOINT[word[k]])
    }
  }
  for (line in PEERS) {
    split(line, word, /[ :]/)
    peer_port = word[4]
    if (peer_port in PORTS) print line
  }
  if (empty_count > most || local_count > most) print "cut"
  if (unread) print "unread", unread
}
