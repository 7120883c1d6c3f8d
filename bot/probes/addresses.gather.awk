# Prints the IPv6 addresses that failed duplicate address detection.

function addresses(   i, k, path, word, six) {
  spaces()
  for (i = 1; i <= SPACES; i++) {
    path = net(i, "if_inet6")
    if (ROWS[path] && !six++) say(path ":")
    for (k = 1; k <= ROWS[path]; k++) {
      split(ROW[path, k], word)
      if (word[5] ~ /^[0-9a-f]?[89a-f]$/) say(path ":" ROW[path, k])
    }
  }
  say(""); ask("way out")
}
