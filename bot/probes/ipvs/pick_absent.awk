# Prints "PID ADDRESS PORT" for the real servers in keepalived's configuration whose virtual service has no servers.
#
# Its input is the rows of the tables, followed by the numbered lines of the configurations. A service is recognized by
# its port. One that is defined by a group or a mark is assumed to be empty if any service of its table is.

$1 ~ /^\/proc\/[0-9]+\/net\/ip_vs:/ {
  split($1, part, "/")
  pid = part[3]
  if ($1 ~ /:(TCP|UDP|SCTP|FWM)$/) {
    service = pid " " ($1 ~ /:FWM$/ ? "mark" : substr($2, length($2) - 3))
    has_services[pid] = 1
    empty_count[service]++
    empty_count[pid]++
    is_empty = 1
  } else if ($2 == "->" && is_empty) {
    empty_count[service]--
    empty_count[pid]--
    is_empty = 0
  }
}
$1 == "line" {
  # line TABLE KEEPALIVED NUMBER KEYWORD ADDRESS PORT
  gsub(/[{}]/, " ")
  pid = $2
  keyword = $5
  address = $6
  given_port = $7
  if (keyword == "virtual_server") {
    service_port = address ~ /[.:]/ && given_port ~ /^[0-9]+$/ ? given_port : ""
    service = service_port == "" ? pid : pid " " sprintf("%04X", service_port)
    is_wanted = !(pid in has_services) || empty_count[service] > 0
  }
  port = given_port == "" ? service_port : given_port
  if (keyword != "real_server" || !is_wanted) next
  if (address !~ /^([0-9.]+|[0-9a-fA-F.]*:[0-9a-fA-F:.]+)$/ || port !~ /^[0-9]+$/) next
  if (!seen[pid, address, port]++ && printed++ < most) print pid, address, port
}
