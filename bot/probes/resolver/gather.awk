# Prints resolv.conf, and selects the DNS servers to query. The word "stub" says that one is local.

# Requests the servers, "own=DOMAIN" and "stub", or "look" if the file is empty or unreadable.
function resolver(   k, path, word, seen, server_count, stub, search_domain, has_server, has_settings) {
  path = "/etc/resolv.conf"
  if (!ROWS[path]) {
    ask("look")
    return
  }
  say("conf")
  for (k = 1; k <= ROWS[path]; k++) {
    if (ROW[path, k] ~ /^[ \t]*(nameserver|search|domain|options)[ \t]/) {
      say(ROW[path, k])
      split(ROW[path, k], word)
      if (word[1] == "nameserver") has_server = 1
      else has_settings = 1
      if (word[1] == "search" || word[1] == "domain") search_domain = word[2]
      if (word[1] == "nameserver" && word[2] ~ /^[0-9A-Fa-f:.]+(%[A-Za-z0-9_.-]+)?$/ && !(word[2] in seen) &&
          server_count < 3) {
        ask(word[2])
        seen[word[2]] = 1
        server_count++
        if (word[2] ~ /^(::ffff:)?127\.|^::1$/) stub = 1
      }
    }
  }
  if (has_settings && !has_server) {
    ask("127.0.0.1")
    server_count++
  }
  sub(/\.$/, "", search_domain)
  if (server_count && search_domain ~ /^[A-Za-z0-9_-]+(\.[A-Za-z0-9_-]+)+$/ && search_domain !~ /\.local$/ &&
      length(search_domain) < 200) {
    ask("own=" search_domain)
  }
  if (stub) ask("stub")
  say("---")
}
