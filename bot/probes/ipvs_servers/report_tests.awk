# Prints "tests TARGET OUTCOME ACCEPTING PACKETS": the server's own test, how many other servers accepted theirs, and the
# packets that the service forwarded. It precedes the judge in one program, which fails for a server not in the table.

END {
  for (tested in tests) accepting += tested != server && tests[tested] == "accepted"
  for (counted in received) forwarded += received[counted] > 0 ? received[counted] : 0
  outcome = tests[server] == "" ? "untested" : tests[server]
  if ("unresolved" in neighbors && !("resolved" in neighbors) && outcome != "accepted") outcome = "unreachable"
  if (has_service) printf "tests %s %s %d %.0f\n", target, outcome, accepting, forwarded
}
