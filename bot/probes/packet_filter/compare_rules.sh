# Prints the firewall rules whose drop counters are rising, and the container flows that conntrack never saw.
#
# The rules themselves come last, for the evaluator. Counters are compared here, which works for any number of rules.
# If nothing is being lost now, it only prints the totals, for the next visit to compare with.

# shellcheck disable=SC2034 # read by other parts of the program: within, families
# shellcheck disable=SC2086 # split into words on purpose
kinds=' ' containers= within= families= lossy_families= totals_only=
set -- $PLAN
[ "${1-}" != closed ] || {
  echo 'failed the packet filter'
  exit 0
}
while [ $# -gt 0 ]; do
  case $1 in
    totals)
      totals_only=1
      shift
      ;;
    guest)
      namespace=$2 pid=$3
      containers="$containers$namespace $pid "
      shift 3
      ;;
    family)
      families="$families $2" lossy_families="$lossy_families $2"
      shift 2
      ;;
    also)
      families="$families $2"
      shift 2
      ;;
    *)
      kinds="$kinds$1 "
      shift
      ;;
  esac
done
! has_nf_tables || kinds="$kinds""nft "
[ "$kinds" != ' ' ] || exit 0

# Reads two dumps with "again" between them, and prints the denying rules with their increases and totals.
compare_rules() {
  awk -v most="$MAX_TOTALS" "$PARSE_RULES"'
  # Returns the last 15 digits of a counter, which a double holds exactly.
  function low_digits(count) { return substr(count, length(count) > 15 ? length(count) - 14 : 1) + 0 }
  # Stores the counter of a denying rule, and in the second dump its increase.
  function deny(count, text,   key, chain_key) {
    if (count == "-" && text ~ /ct state invalid/) return # matches stray packets of closed connections
    chain_key = tool SUBSEP table SUBSEP chain
    key = tool "\t" table "\t" chain "\t" text
    key = key "\t" seen[pass, key]++
    if (pass && count + 0 > 0) {
      total[++totals] = count
      total_at[totals] = chain_key
      total_rule[totals] = text
    }
    if (!pass) {
      before[key] = count
      return
    }
    if (count != "-") {
      if (!(key in before) || low_digits(count) <= low_digits(before[key])) return
      count = sprintf("%.0f", low_digits(count) - low_digits(before[key]))
    }
    increase[++denials] = count
    chain_of[denials] = chain_key
    rule[denials] = text
  }
  # Prints a rule as tab-separated fields.
  function show(word, count, chain_key, text,   part) {
    split(chain_key, part, SUBSEP)
    print word "\t" count "\t" part[1] "\t" part[2] "\t" part[3] "\t\t" text
  }
  END {
    # A run for the totals has no period, so a rule without a counter is not a suspect.
    if (seconds != "") {
      print "seconds " seconds
      for (k = 1; k <= denials; k++) show("deny", increase[k], chain_of[k], rule[k])
    }
    for (k = 1; k <= totals && k <= most; k++) show("total", total[k], total_at[k], total_rule[k])
  }'
}

# Prints the denying rules, and what leads to their chains.
# Arguments: the output of compare_rules, the rules.
print_denials() {
  [ -n "$1" ] || return 0
  printf '%s\n' "$1"
  chains=$(printf '%s\n' "$1" | cut -s -f 5 | sort -u | head -n 1000 | tr '\n' ' ')
  [ -z "$chains" ] || printf '%s\n' "$2" | select_callers "$chains"
}

# Healthy hosts get this far at every visit, so it must take as few processes as possible.
if [ -n "$totals_only" ]; then
  rules=$(dump_filter_tables 2>/dev/null | grep -v '^failed ')
  print_denials "$(printf '%s\n' again "$rules" | compare_rules)" "$rules"
  exit 0
fi

# Prints the entries of the xt_recent lists.
list_recent() { cat /proc/net/xt_recent/* | head -n 1000; }
# The period includes both dumps. On a busy host, a shorter one would make routine denials look more frequent.
read -r began rest </proc/uptime
first=$(dump_rules)
recent=$(list_recent)
sleep 1.5 2>/dev/null || sleep 2
second=$(dump_rules)
read -r ended rest </proc/uptime
# the sources that a `recent` rule saw in between, each with the number of its stored hits
{
  echo "$recent"
  echo again
  list_recent
} |
  awk '$1 == "again" { again = 1 } !again { old[$0] } /^src=/ && !($0 in old) { print "recent", substr($1, 5), NF - 7 }'
denials=$(printf '%s\n' "$first" again "$second" "between $began $ended" | compare_rules)
print_denials "$denials" "$second"
# a denial matters if NAT was leading the packets to a container's listener
case $denials in
  *"deny	"*) case $second in *DNAT* | *dnat*) awk -v guests="$containers" "$LIST_SERVED" ;; esac ;;
esac
# shellcheck disable=SC2154 # set by other parts of the program: ip
addresses=$($ip -o addr show)
echo "$addresses"
rules=$(printf '%s\n' "$second" | select_rules "$(list_addresses "$addresses")" 1)

# Prints $rules, and ends the script.
print_rules_and_exit() {
  printf 'rules %s\n%s\n' "$lossy_families" "$rules"
  exit 0
}
# Look up unanswered connections in conntrack. Reading a large table takes minutes on Linux 6.1.
count=$(cat /proc/sys/net/netfilter/nf_conntrack_count) || print_rules_and_exit
[ -n "$containers" ] && [ "$count" -gt 0 ] && [ "$count" -le "$MAX_TRACKED" ] && [ -r /proc/net/nf_conntrack ] ||
  print_rules_and_exit
awk -v guests="$containers" -v most="$MAX_TRACKED" '
  # Returns the value of a hexadecimal number.
  function number(hex,   k, n) {
    for (k = 1; k <= length(hex); k++) n = 16 * n + index("123456789ABCDEF", substr(hex, k, 1))
    return n
  }
  # Returns an address of a socket table as conntrack prints it.
  function address(hex,   k, text) {
    if (length(hex) == 8) {
      for (k = 7; k > 0; k -= 2) text = text "." number(substr(hex, k, 2))
    } else {
      for (k = 1; k < 32; k += 8) {
        text = text ":" substr(hex, k + 6, 2) substr(hex, k + 4, 2) ":" substr(hex, k + 2, 2) substr(hex, k, 2)
      }
    }
    return tolower(substr(text, 2))
  }
  # Stores the namespace of each socket in one state, by its conntrack tuple.
  function read_flows(inode, file, kind, state,   line, word, from, to) {
    while ((getline line <file) > 0 && flows < 1000) {
      gsub(/ 0000000000000000FFFF0000/, " ", line)
      split(line, word)
      if (word[4] != state || word[3] ~ /^0+:/) continue
      split(word[2], from, ":")
      split(word[3], to, ":")
      flows++
      namespace_of[kind " src=" address(from[1]) " dst=" address(to[1]) " sport=" number(from[2]) " dport=" number(to[2])] = inode
    }
    close(file)
  }
  BEGIN {
    n = split(guests, guest, " ")
    for (k = 1; k < n; k += 2) {
      for (is_ipv6 = 0; is_ipv6 < 2; is_ipv6++) {
        read_flows(guest[k], "/proc/" guest[k + 1] "/net/tcp" (is_ipv6 ? "6" : ""), "tcp", "02")
        read_flows(guest[k], "/proc/" guest[k + 1] "/net/udp" (is_ipv6 ? "6" : ""), "udp", "01")
      }
    }
    while ((getline line <"/proc/net/nf_conntrack") > 0) {
      if (++rows > 2 * most) exit # the table has grown since it was counted
      tracked = 1
      split(line, word)
      if (match(line, /src=[^ ]+ dst=[^ ]+ sport=[0-9]+ dport=[0-9]+/)) {
        delete namespace_of[word[3] " " substr(line, RSTART, RLENGTH)]
      }
    }
    if (tracked) print "tracked"
    if (tracked) {
      for (flow in namespace_of) print "stopped " namespace_of[flow] " " flow
    }
  }'
print_rules_and_exit
