# Prints the time of the kernel log's first line, and then its network messages, with repeats counted.

# Returns whether the current line may concern the network.
# This filter sees every line. Its patterns are literals, which the awk of BusyBox compiles only once.
function is_network_message() {
  return /TCP: (out of memory|too many|time wait)|conntrack: table full|eighbou?r table overflow|SYN flooding/ ||
    /NETDEV WATCHDOG|Unit Hang|Tx that wasn|tx_timeout:|lost tx completions|[Ll]ink (is )?([Dd]own|[Uu]p)/ ||
    /link (becomes|status)|csum failure|martian |waiting for .* to become free|duplicate address|own address as/ ||
    /entered promiscuous|Route cache is full|[Cc]locksource.* unstable|blocked for more than|nfs: server|ut of memory: Kill/
}
NR == 1 {
  # shows how far back the log goes
  if ($0 == "!") {
    is_unreadable = 1
    exit
  }
  print source " " (match($0, /\[ *[0-9]+\.[0-9]+\]/) ? substr($0, RSTART, RLENGTH) : "")
}
# A crash report names the program's file, and other messages quote a user's text, such as a mount option. Line breaks in
# it make further lines, which have the same time or are indented. The time alone is no sign: real messages share it too.
/segfault at|traps: | trap |['"]/ && match($0, /\[ *[0-9]+\.[0-9]+\]/) && !/^[ \t]/ {
  time = substr($0, RSTART, RLENGTH)
  if (time == user_text_time) next
  user_text_time = time
  user_text_line = NR
  if (/segfault at|traps: | trap /) next
}

# Returns whether the current line may continue a text that a user chose.
function continues_user_text() { return /^[ \t]/ || user_text_line && NR > user_text_line && index($0, user_text_time) }
# the first line may match too: a cleared or wrapped log can start with any message
is_network_message() && !continues_user_text() {
  time = "-"
  text = substr($0, 1, 600)
  sub(/^<[0-9]+>/, "", text)
  if (match(text, /\[ *[0-9]+\.[0-9]+\]/)) {
    time = substr(text, RSTART + 1, RLENGTH - 2)
    sub(/^ +/, "", time)
    text = substr(text, RSTART + RLENGTH)
  }
  sub(/^ *(\[ *[TC][0-9]+\])? */, "", text)
  key = text
  if (key ~ /martian/) sub(/source .*on dev/, "source * on dev", key)
  if (key ~ /Tx that/) sub(/index [0-9]+/, "", key)
  if (key ~ /timed out [0-9]+ ms/) sub(/timed out [0-9]+ ms/, "timed out", key)
  if (key ~ /entered promiscuous/) key = "promiscuous" # logged for every bridge port
  if (key ~ /^IPv6: ADDRCONF/) next
  if (!(key in count)) {
    first_time[key] = time
    order[++message_count] = key
  }
  count[key]++
  last_time[key] = time
  last_text[key] = text
  last_line[key] = NR
}
END {
  if (is_unreadable || some && !NR) exit 1
  if (!NR) print source " "
  oldest_line = 0
  if (message_count > MAX_MESSAGES) {
    # keep the newest
    for (i = 1; i <= message_count; i++) seen[last_line[order[i]]] = 1
    for (i = NR; i > 0; i--) {
      if (i in seen && ++kept_count == MAX_MESSAGES) {
        oldest_line = i
        break
      }
    }
  }
  for (i = 1; i <= message_count; i++) {
    key = order[i]
    if (last_line[key] < oldest_line || (message = reduce(last_text[key])) == "") continue
    print count[key], first_time[key], last_time[key], substr(message, 1, 200)
    if (i > message_count - MAX_QUOTES) quote_line(source, substr(message, 1, 200), last_text[key])
  }
}
