# Prints the unresolved neighbours that are the next hop of a route.

hops() { # family, addresses (default: all); a router's large tables are only partly read
  # shellcheck disable=SC2154 # set by other parts of the program: ip
  said=$($enter "$ip" -s "-$1" neigh show nud failed nud incomplete 2>/dev/null) ||
    said=$($enter "$ip" "-$1" neigh show) || return
  [ -n "$said" ] || return 0
  { printf '%s\n' "$said"; echo; $enter "$ip" -o "-$1" route show table all | head -n 20000; } |
    awk -v family="$1" -v wanted="$2" '
      BEGIN { n = split(wanted, word, ","); for (i = 1; i <= n; i++) asked[word[i]] = 1 }
      !NF { routes = 1; next }
      !routes { if ($NF ~ /^(FAILED|INCOMPLETE)$/ && (!n || $1 in asked)) hop[$1 " " $3] = $0; next }
      {
        for (i = 1; i < NF; i++) if ($i == "via") {
          at = $(i + 1) ~ /^inet6?$/ ? i + 2 : i + 1; to = $at " " $(at + 2)
          if (to in hop && told[to]++ < 5) print "route " to " " $0
        }
      }
      END { for (to in told) print "hop " family " " hop[to] }'
}
# shellcheck disable=SC2086 # split into words on purpose
set -- $PLAN
while [ $# -ge 4 ]; do
  echo "in $1"
  enter="nsenter -t $2 -n"; [ "$1" != "$NETNS_SELF" ] || enter=
  [ "$3" = - ] || hops 4 "$3" || barred "$1" "$2" || exit 1
  [ "$4" = - ] || hops 6 '' || barred "$1" "$2" || exit 1
  shift 4
done
:
