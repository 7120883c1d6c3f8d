# Reduces what nginx or HAProxy logged about the requests of `client` to fixed words, numbers and the backend.
#
# nginx AGE EVENT ADDRESS:PORT|unix|-             for the path in LOGGED_PATH
# haproxy CLIENT_PORT STATE BACKEND SERVER        for each 5xx status

# Returns the event in the message of nginx, or "".
function classify_nginx(message) {
  if (message ~ /no live upstreams/) return "no-server"
  if (message ~ /upstream timed out.* while connecting/) return "connect-timeout"
  if (message ~ /upstream timed out/) return "timeout"
  if (message ~ /connect[(][)].* failed [(]111:/) return "refused"
  if (message ~ /connect[(][)].* failed/) return "unconnected"
  if (message ~ /SSL/) return "tls"
  if (message ~ /Connection reset by peer|Broken pipe/) return "reset"
  if (message ~ /upstream prematurely closed/) return "closed"
  if (message ~ /upstream sent too big header/) return "large-header"
  if (message ~ /upstream sent/) return "invalid"
}

# Stores the row of a line in nginx's error log. The client chooses the text after its address.
function read_nginx(line,   at, event, request, backend) {
  at = index(line, ", client: ")
  if (!at || index(line, ", client: " client ", ") != at) return
  event = classify_nginx(substr(line, 1, at))
  request = ", request: \"GET " ENVIRON["LOGGED_PATH"]
  if (event == "" || !(index(line, request " ") || index(line, request "?"))) return
  if (!match(line, /, upstream: "[a-z]+:\/\/[^\/"]*/)) return
  backend = substr(line, RSTART, RLENGTH)
  sub(/^[^\/]*\/\//, "", backend)
  if (backend == "unix:") backend = "unix"
  else if (backend !~ /^([0-9.]+|\[[0-9a-f:.]+\]):[0-9]+$/) backend = "-"
  MATCH_ROW[++MATCHES] = event " " backend
  MATCH_LOG[MATCHES] = source
  MATCH_CLOCK[MATCHES] = last_clock[source]
  MATCH_DATE[MATCHES] = last_date[source]
}

# Stores the row of a line in the format of HAProxy's `option httplog`.
function read_haproxy(line,   field, port) {
  if (!read_haproxy_failure(line, field)) return
  port = field["client"]
  sub(/^::ffff:/, "", port)
  if (index(port, client ":") != 1 || !is_port(port = substr(port, length(client) + 2))) return
  REQUEST_ROW[++REQUESTS] = port " " field["state"] " " field["backend"] " " field["server"]
}
!match($0 " ", /[0-9][0-9]:[0-9][0-9]:[0-9][0-9][^:]/) { next }
{
  last_clock[source] = seconds_of_day(substr($0, RSTART, 8))
  last_date[source] = RSTART > 11 ? substr($0, RSTART - 11, 11) : substr($0, 1, RSTART - 1)
  gsub(/\\/, "") # Docker's logs are JSON
  if (program == "nginx") read_nginx($0)
  else read_haproxy($0)
}
END {
  for (k = MATCHES; k && printed < MAX_ROWS; k--) {
    if ((age = match_age(k)) < 0) continue
    printf "nginx %.0f %s\n", age, MATCH_ROW[k]
    printed++
  }
  for (k = REQUESTS; k && printed++ < MAX_ROWS; k--) print "haproxy", REQUEST_ROW[k]
}
