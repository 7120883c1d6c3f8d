# Selects the TLS listeners with the lowest ports from those that `listen_queues` carries, so that the choice is stable.

# Prints the time and the listeners, and requests "PORT ADDRESS" for each.
function certificates(   i, n, path, word, local, port, lowest_port) {
  if (SAMPLE == 1) return
  path = "/proc/stat"
  for (i = 1; i <= ROWS[path]; i++)
    if (split(ROW[path, i], word) && word[1] == "btime") say("now " int(word[2] + uptime()))
  index_records("tls", local)
  for (n = 1; n <= CERTIFICATES_MAX_LISTENERS; n++) {
    lowest_port = 0
    for (port in local) if (!lowest_port || port + 0 < lowest_port) lowest_port = port + 0
    if (!lowest_port) return
    say("listener " lowest_port " " local[lowest_port]); ask(lowest_port " " local[lowest_port]); delete local[lowest_port]
  }
}
