# Reads Podman's "died" events in the journal's export format, and prints "died TIME STATUS" for each.

# Podman 4 omits a status of 0.
/^__REALTIME_TIMESTAMP=[0-9]+$/ {
  time = substr($0, 22, length($0) - 27)
  status = 0
}
/^PODMAN_EXIT_CODE=/ { status = substr($0, 18) }
$0 == "" && time != "" {
  print "died", time, status
  time = ""
}
