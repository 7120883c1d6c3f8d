# Requests the routing rules if the host has routes on more than one interface.

function route_rules(   path, line, word, first, n) {
  path = "/proc/net/route"
  while (n++ < 500 && (getline line <path) > 0) {
    split(line, word)
    if (word[1] == "Iface" || word[1] == "*" || word[1] == "lo") continue
    if (first == "") first = word[1]
    if (word[1] != first) { close(path); ask("rules"); return }
  }
  close(path); say("one network")
}
