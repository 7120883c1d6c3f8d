# Parses iptables and nftables rules, and calls the caller's deny() for each one that drops, rejects or limits a rate.
#
# Counters stay text, because awk's numbers lose digits.

  # Notes that the current chain jumps to another.
  function add_jump(target) {
    if (pass) callers[tool, table, target] = callers[tool, table, target] " " chain
  }
  # Returns the hooks from which a chain can be reached, each after a space.
  function list_hooks(key, depth,   part, k, caller_count, names, hooks) {
    if (key in hook) return " " hook[key]
    if (depth > 20 || key in visiting) return ""
    visiting[key] = 1
    split(key, part, SUBSEP)
    caller_count = split(callers[key], names, " ")
    for (k = 1; k <= caller_count; k++) hooks = hooks list_hooks(part[1] SUBSEP part[2] SUBSEP names[k], depth + 1)
    delete visiting[key]
    return hooks
  }
  $1 == "again" {
    pass = 1
    next
  }
  $1 == "between" {
    seconds = $3 - $2
    next
  }
  $1 == "failed" || $1 == "unread" {
    print
    next
  }
  $1 == "tool" {
    tool = $2
    if (!pass) print
    next
  }
  tool != "nft" && /^\*/ {
    table = substr($0, 2)
    next
  }
  tool != "nft" && /^:/ {
    chain = substr($1, 2)
    if ($2 == "-") next
    hook[tool, table, chain] = tolower(chain)
    if ($2 == "DROP") {
      split(substr($3, 2), part, ":")
      deny(part[1], "policy DROP")
    }
    next
  }
  tool != "nft" && /^\[/ {
    split(substr($1, 2), part, ":")
    count = part[1]
    chain = $3
    sub(/^[^ ]* /, "")
    text = $0
    gsub(/\\./, "")
    gsub(/"[^"]*"/, "")
    if (/ -j (DROP|REJECT)( |$)|--hitcount|-above /) deny(count, text)
    if (match($0, / -[jg] [^ ]+/)) add_jump(substr($0, RSTART + 4, RLENGTH - 4))
    next
  }
  tool != "nft" { next }
  /^table / {
    table = $2 " " $3
    next
  }
  /^\t(chain|map|set|flowtable) / {
    chain = $1 == "chain" ? $2 : ""
    next
  }
  chain == "" || $1 == "}" { next }
  $1 == "type" {
    hook[tool, table, chain] = $4
    if (/policy drop/) deny("-", "policy drop")
    next
  }
  {
    sub(/^\t+/, "")
    text = $0
    gsub(/"[^"]*"/, "")
    count = match($0, /counter packets [0-9]+/) ? substr($0, RSTART + 16, RLENGTH - 16) : "-"
    if (/(^| )(drop|reject)( |$)/) {
      sub(/counter packets [0-9]+ bytes [0-9]+ /, "", text)
      deny(count, text)
    }
    for (; match($0, /(jump|goto) [^ ,}]+/); $0 = substr($0, RSTART + RLENGTH)) {
      add_jump(substr($0, RSTART + 5, RLENGTH - 5))
    }
  }
