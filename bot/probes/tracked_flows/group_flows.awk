# Groups recent UDP conntrack entries by destination.
#
# An entry's remaining lifetime shows how long ago its last datagram arrived. Open vSwitch does NAT in its own conntrack
# zones, which are skipped.

# Adds a conntrack entry to its group in the four arrays.
function tracked_flows_row(line, udp_timeout, stream_timeout, has_unanswered, flow_count, unreplied, idle, source,   i,
    item_count, word_count, word, item, is_unreplied, key, age, seconds_left, client, service, service_port, backend,
    backend_port) {
  if (!index(line, " udp ") || !(word_count = split(line, word)) || word[1] !~ /^ipv[46]$/) return
  for (i = 6; i <= word_count; i++) {
    if (word[i] ~ /^(src|dst|sport|dport)=/) {
      item[++item_count] = tracked_flows_shorten(substr(word[i], index(word[i], "=") + 1))
    } else if (word[i] == "[UNREPLIED]") {
      is_unreplied = 1
    } else if (word[i] ~ /^zone=[1-9]/) {
      return
    }
  }
  # Items 1 to 4 are the original src, dst, sport and dport, and 5 to 8 are those of the reply.
  if (item_count != 8) return
  client = item[1] " " item[3]
  service = item[2]
  service_port = item[4]
  backend = item[5]
  backend_port = item[7]
  seconds_left = word[5]
  # a flow without NAT only matters if it is unicast and unanswered
  if (backend == service && backend_port == service_port &&
      (!has_unanswered || !is_unreplied || service ~ /^((127|22[4-9]|23[0-9]|255)\.|ff..:|::1$)/)) {
    return
  }
  age = (is_unreplied ? udp_timeout : stream_timeout) - seconds_left
  if (age > TRACKED_FLOWS_MAX_IDLE) return
  key = service " " service_port " " backend " " backend_port
  flow_count[key]++
  unreplied[key] += is_unreplied
  if (!(key in idle) || age < idle[key]) {
    idle[key] = age < 0 ? 0 : age
    source[key] = client
  }
}

# Returns an abbreviated address. /proc prints IPv6 addresses in full, but rules abbreviate them.
function tracked_flows_shorten(address,   k, zeros) {
  if (length(address) < 39) return address
  address = ":" address ":"
  for (k = 0; k < 3; k++) gsub(/:0/, ":", address)
  for (zeros = ":0:0:0:0:0:0:0:"; length(zeros) > 3 && !sub(zeros, "::", address); ) zeros = substr(zeros, 3)
  if (address !~ /::$/) sub(/:$/, "", address)
  return address ~ /^::/ ? address : substr(address, 2)
}

# Prints the groups, those with NAT first, and requests "SERVICE PORT BACKEND CLIENT" for each.
function tracked_flows_print(has_unanswered, flow_count, unreplied, idle, source,   key, printed, part, client,
    without_nat, service, service_port, backend, backend_port) {
  for (without_nat = 0; without_nat < 2; without_nat++) {
    for (key in flow_count) {
      split(key, part, " ")
      service = part[1]
      service_port = part[2]
      backend = part[3]
      backend_port = part[4]
      if ((service == backend && service_port == backend_port) != without_nat) continue
      if (!has_unanswered && !unreplied[key]) continue
      if (++printed > TRACKED_FLOWS_MAX_GROUPS) continue
      say("flow " key " " flow_count[key] " " unreplied[key] + 0 " " idle[key] " " source[key])
      split(source[key], client, " ")
      ask(service " " service_port " " backend " " client[1])
    }
  }
}
