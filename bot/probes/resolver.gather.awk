# Prints resolv.conf, and selects the DNS servers to query. The word "stub" says that one is local.

function resolver(   k, path, word, told, n, stub, own, named, more) {
  path = "/etc/resolv.conf"
  if (!ROWS[path]) { ask("look"); return }
  say("conf")
  for (k = 1; k <= ROWS[path]; k++) if (ROW[path, k] ~ /^[ \t]*(nameserver|search|domain|options)[ \t]/) {
    say(ROW[path, k]); split(ROW[path, k], word)
    if (word[1] == "nameserver") named = 1; else more = 1
    if (word[1] == "search" || word[1] == "domain") own = word[2]
    if (word[1] == "nameserver" && word[2] ~ /^[0-9A-Fa-f:.]+(%[A-Za-z0-9_.-]+)?$/ && !(word[2] in told) && n < 3) {
      ask(word[2]); told[word[2]] = 1; n++
      if (word[2] ~ /^(::ffff:)?127\.|^::1$/) stub = 1
    }
  }
  if (more && !named) { ask("127.0.0.1"); n++ }
  sub(/\.$/, "", own)
  if (n && own ~ /^[A-Za-z0-9_-]+(\.[A-Za-z0-9_-]+)+$/ && own !~ /\.local$/ && length(own) < 200) ask("own=" own)
  if (stub) ask("stub")
  say("---")
}
