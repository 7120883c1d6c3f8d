# Prints "says PID MESSAGE" for each failing server, from the one of its logs that has the newest error.
# For each server, the input has the rows of `last_messages.awk`, then the "file" rows of its logs, which may have been
# read for an earlier server, and then "server NAMESPACE PID".

# Selects a log for the current server, unless it has no error or another log has a newer one.
function consider(candidate) {
  if (candidate in AGE && (selected == "" || AGE[candidate] <= AGE[selected])) selected = candidate
}
$1 == "log" {
  uid = $2
  viewer = $3
  path = $4
  age = $5
  key = uid " " viewer " " path
  QUOTES[key] = ""
  if (age == "none") next
  AGE[key] = age + 0
  # Syslog and the journal have no "file" row.
  if (uid == "-") consider(key)
}
$1 == QUOTE { QUOTES[key] = QUOTES[key] $0 "\n" }
$1 == "says" { MESSAGE[key] = substr($0, length("says ") + 1) }
$1 == "unread" { print }
$1 == "file" {
  uid = $2
  viewer = $4
  path = $7
  consider(uid " " viewer " " path)
}
$1 == "server" {
  namespace = $2
  pid = $3
  print "in", namespace
  if (selected != "") print QUOTES[selected] "says", pid, MESSAGE[selected]
  selected = ""
}
