# Groups unreplied TCP and DNS conntrack entries by destination, and prints the groups that keep growing.
#
# An entry's remaining lifetime gives its age. Entries stay for up to two minutes after a fault, so old ones alone prove
# nothing. Open vSwitch uses its own conntrack zones, which are skipped.

$0 == "unlisted" || $0 == "sampled" { print }
NF > 1 && !/^ipv[46] / { print "conntrack: unrecognized output" >"/dev/stderr" }
/\[UNREPLIED\]/ && !/ zone=[1-9]/ {
  protocol = $3
  seconds_left = $5
  state = $6
  if (!(protocol == "tcp" && state == "SYN_SENT" || protocol == "udp" && / dport=53 /)) next
  item_count = 0
  for (i = 6; i <= NF; i++) {
    if ($i ~ /^(src|dst|sport|dport)=/) tuple[++item_count] = substr($i, index($i, "=") + 1)
  }
  # Items 1 to 4 are the original src, dst, sport and dport, and 5 to 8 are those of the reply.
  client = tuple[1]
  server = tuple[2]
  server_port = tuple[4]
  replier = tuple[5]
  replier_port = tuple[7]
  key = protocol " " server " " server_port
  age = (protocol == "tcp" ? tcp_timeout : udp_timeout) - seconds_left
  if (age > longest[key]) longest[key] = age
  if (age > 3) next
  recent[key]++
  if (age >= 2) example[key] = client " " (replier != server || replier_port != server_port)
}
END {
  for (key in example) {
    if (recent[key] >= 3 && longest[key] > 3 && shown++ < 8) print key, recent[key], longest[key], example[key]
  }
}
