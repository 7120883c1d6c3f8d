# Prints the routing rules, the size of each table and the addresses.

# Prints $rules, and with policy routing also the table sizes and addresses.
# Arguments: option for the address family.
# shellcheck disable=SC2154 # set by other parts of the program: ip
print_rules() {
  printf '%s\n' "$rules"
  printf '%s\n' "$rules" | grep -qvE ':.from all lookup (local|main|default) *$' || return 0
  echo
  $ip -o "$1" route show table all | head -n 20000 | awk '
    {
      table = "main"
      for (i = 1; i < NF; i++) {
        if ($i == "table") table = $(i + 1)
      }
      routes[table]++
    }
    END {
      for (table in routes) print table, routes[table]
      if (NR == 0 || NR == 20000) print "incomplete"
    }'
  $ip -o "$1" addr show
}
rules=$($ip -4 rule show) && print_rules -4 || exit
# Querying IPv6 rules could load the ipv6 module, and fails on a kernel without IPv6 policy routing.
[ -e /proc/net/if_inet6 ] && rules=$($ip -6 rule show 2>/dev/null) && [ -n "$rules" ] || exit 0
echo ipv6
print_rules -6
