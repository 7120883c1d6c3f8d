# Parses a line in the format of HAProxy's `option httplog`.

# Returns whether the line is about a 5xx status, and then fills `field` with its client, status, milliseconds,
# termination state, backend and server. A line that only quotes that format, as in a User-Agent, is not.
# Columns: client, date, frontend, backend/server, timers, status, bytes, two cookies, termination state.
function read_haproxy_failure(line, field,   column, name, timer) {
  if (!match(line, /[0-9a-f:.]+:[0-9]+ \[[0-9][0-9]\/[A-Z]/) || index(substr(line, 1, RSTART), "\"")) return 0
  split(substr(line, RSTART), column, " ")
  sub(/<NOSRV>$/, "-", column[4])
  if (column[4] !~ /^[A-Za-z0-9_.:-]+\/[A-Za-z0-9_.:-]+$/ || length(column[4]) > 200) return 0
  if (column[6] !~ /^5[0-9][0-9]$/ || column[10] !~ /^[A-Za-z-][A-Za-z-]/) return 0
  split(column[4], name, "/")
  split(column[5], timer, "/")
  field["client"] = column[1]
  field["status"] = column[6]
  field["milliseconds"] = timer[5] ~ /^[+]?[0-9]+$/ && length(timer[5]) < 10 ? timer[5] + 0 : 0
  field["state"] = substr(column[10], 1, 2)
  field["backend"] = name[1]
  field["server"] = name[2]
  return 1
}
