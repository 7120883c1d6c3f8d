# Finds the SSH connection that the visit arrived on.

function units_way(   places, came, n, path, k, line, look) { # returns the connection
  places = units_above(ENVIRON["VISIT"])
  # sudo removes the variable, but the login shell under sshd still has it
  came = ENVIRON["SSH_CONNECTION"]
  if (length(sprintf("%c-", 0)) == 2) {
    n = split(places, path, " ")
    for (k = 1; k <= n && came == ""; k++) {
      while (came == "" && (getline line <path[k]) > 0) came = units_connection(line)
      close(path[k])
    }
  } else { # busybox awk ends a line at NUL, which separates the variables
    look = "cat" places " 2>/dev/null | tr \"\\000\" \"\\n\""
    while (came == "" && (look | getline line) > 0) came = units_connection(line)
    close(look)
  }
  say("way connection " came); say("way netns " ENVIRON["NETNS_SELF"])
  return came
}
function units_connection(line,   at) { # the fields become arguments of ip and ss
  if (!(at = index(line, "SSH_CONNECTION="))) return ""
  line = substr(line, at + 15)
  if (!match(line, /^[0-9A-Fa-f.:]+(%[^ ]+)? [0-9]+ [0-9A-Fa-f.:]+(%[^ ]+)? [0-9]+/)) return ""
  return substr(line, 1, RLENGTH)
}
