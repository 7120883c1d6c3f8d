# Selects the TLS listeners with the lowest ports from those that `listen_queues` carries, so that the choice is stable.

# Prints the time and the listeners, and requests "PORT ADDRESS" for each.
function certificates(   i, listener_count, path, word, endpoint_of, port, lowest_port) {
  if (SAMPLE == 1) return
  path = "/proc/stat"
  for (i = 1; i <= ROWS[path]; i++) {
    if (split(ROW[path, i], word) && word[1] == "btime") say("now " int(word[2] + uptime()))
  }
  index_records("tls", endpoint_of)
  for (listener_count = 1; listener_count <= CERTIFICATES_MAX_LISTENERS; listener_count++) {
    lowest_port = 0
    for (port in endpoint_of) {
      if (!lowest_port || port + 0 < lowest_port) lowest_port = port + 0
    }
    if (!lowest_port) return
    say("listener " lowest_port " " endpoint_of[lowest_port])
    ask(lowest_port " " endpoint_of[lowest_port])
    delete endpoint_of[lowest_port]
  }
}
