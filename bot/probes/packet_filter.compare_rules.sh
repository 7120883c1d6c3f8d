# Prints the firewall rules whose drop counters are rising, and the container flows that conntrack never saw.
#
# nft lists the rules of iptables, too, but not the counters of their policies.

# shellcheck disable=SC2034 # read by other parts of the program: within, families
# shellcheck disable=SC2086 # split into words on purpose
kinds=' ' guests= within= families=; set -- $PLAN
[ "${1-}" != closed ] || { echo 'failed the packet filter'; exit 0; }
while [ $# -gt 0 ]; do
  case $1 in guest) guests="$guests$2 $3 "; shift 3 ;; *) kinds="$kinds$1 "; shift ;; esac
done
{ read -r began rest </proc/uptime; dump; sleep 1.5 || sleep 2
  echo again; read -r ended rest </proc/uptime; dump; echo "between $began $ended"; } 2>/dev/null |
  awk "$PARSE_RULES"'
  function deny(count, text,   key) {
    if (count == "-" && text ~ /ct state invalid/) return # matches stray packets of closed connections
    key = tool "\t" table "\t" chain "\t" text; key = key "\t" seen[pass, key]++
    if (!pass) { before[key] = count; return }
    if (count != "-") { if (!(key in before) || count <= before[key]) return; count -= before[key] }
    found[++n] = count; at[n] = tool SUBSEP table SUBSEP chain; rule[n] = text
  }
  END {
    print "seconds " seconds; if (answers) print "answers"
    for (k = 1; k <= n; k++) {
      split(at[k], part, SUBSEP)
      print "deny\t" found[k] "\t" part[1] "\t" part[2] "\t" part[3] "\t" hooks(at[k], 0) "\t" rule[k]
    }
  }'
# shellcheck disable=SC2154 # set by other parts of the program: ip
$ip -o -4 addr show
# look up unanswered connections in conntrack, unless the table is large
count=$(cat /proc/sys/net/netfilter/nf_conntrack_count 2>/dev/null) || exit 0
[ -n "$guests" ] && [ "$count" -gt 0 ] && [ "$count" -le 50000 ] && [ -r /proc/net/nf_conntrack ] || exit 0
awk -v guests="$guests" '
  function number(hex,   k, n) {
    for (k = 1; k <= length(hex); k++) n = 16 * n + index("123456789ABCDEF", substr(hex, k, 1))
    return n
  }
  function address(hex,   k, out) {
    for (k = 7; k > 0; k -= 2) out = out "." number(substr(hex, k, 2))
    return substr(out, 2)
  }
  function look(inode, file, kind, state,   line, word, from, to) {
    while ((getline line <file) > 0 && flows < 1000) {
      gsub(/ 0000000000000000FFFF0000/, " ", line); split(line, word)
      if (word[4] != state || index(word[3], ":") != 9 || word[3] ~ /^0+:/) continue
      split(word[2], from, ":"); split(word[3], to, ":"); flows++
      at[kind " src=" address(from[1]) " dst=" address(to[1]) " sport=" number(from[2]) " dport=" number(to[2])] = inode
    }
    close(file)
  }
  BEGIN {
    n = split(guests, guest, " ")
    for (k = 1; k < n; k += 2) for (six = 0; six < 2; six++) {
      look(guest[k], "/proc/" guest[k + 1] "/net/tcp" (six ? "6" : ""), "tcp", "02")
      look(guest[k], "/proc/" guest[k + 1] "/net/udp" (six ? "6" : ""), "udp", "01")
    }
    while ((getline line <"/proc/net/nf_conntrack") > 0) {
      tracked = 1; split(line, word)
      if (match(line, /src=[^ ]+ dst=[^ ]+ sport=[0-9]+ dport=[0-9]+/))
        delete at[word[3] " " substr(line, RSTART, RLENGTH)]
    }
    if (tracked) print "tracked"
    if (tracked) for (flow in at) print "stopped " at[flow] " " flow
  }'
