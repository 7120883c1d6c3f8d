# Prints the links, addresses, routing rules, routes, sysctls and firewall of the current network namespace.
# shellcheck disable=SC2154 # set by the script that runs this one: ip, lines, full, large, nft, own

# Prints the addresses, rules and routes of an address family. Routes come last, so that a full BGP table is cut off
# instead of dumped.
# Arguments: family, first commands.
list_family() {
  echo "= ipv$1"
  { "$ip" "-$1" -o -d -batch - && echo complete; } <<END | grep -v '^= ' # an alias can contain line breaks
${2}address
rule
route show table all
END
  # an alias can contain line breaks
  # an alias can contain line breaks
}

# Prints the IPv6 configuration. Without an address beyond the link, IPv6 routes and rules are not worth a process.
list_ipv6() {
  loopback=
  while read -r _ _ _ scope _; do
    case $scope in
      20) ;;
      10) loopback=::1/128 ;;
      *)
        list_family 6
        return
        ;;
    esac
  done </proc/net/if_inet6
  if [ -n "$full" ]; then list_family 6; else printf '= ipv6 unused\n%s\n' "$loopback"; fi
}
{
  list_family 4 'link
'
  list_ipv6
} 2>/dev/null | head -n "$lines"
[ -n "$own$full" ] || exit 0

echo '= sysctl'
cd /proc/sys/net || exit
# shellcheck disable=SC2086 # the patterns are expanded here
grep -sH '' $SYSCTLS
[ -z "$own" ] || echo '= resolver'
[ -z "$own" ] || while IFS= read -r line || [ -n "$line" ]; do
  case ${line%%[[:blank:]]*} in nameserver | search | domain | options) printf '%s\n' "$line" ;; esac
  line=
done 2>/dev/null </etc/resolv.conf

# Prints one tool's rules, and "complete" if it succeeds. Running the command would otherwise load the module.
# Arguments: name, whether its kernel module is in use, command.
print_firewall() {
  echo "= firewall $1"
  if [ -z "$2" ]; then echo complete; else
    shift 2
    { "$@" 2>/dev/null && echo complete; } | head -n "$lines"
  fi
}
[ -n "$large" ] || for tool in ip ip6; do
  table=
  [ ! -e "/proc/net/${tool}_tables_names" ] || {
    table=unreadable
    read -r table <"/proc/net/${tool}_tables_names"
  }
  saver=${tool}tables-legacy-save
  command -v "$saver" >/dev/null || saver=${tool}tables-save
  print_firewall "${tool}tables" "$table" "$saver"
  command -v nft >/dev/null || print_firewall "${tool}tables-nft" "$nft" "${tool}tables-nft-save"
done 2>/dev/null
[ -n "$large" ] || ! command -v nft >/dev/null || print_firewall nft "$nft" nft -s -t list ruleset

[ -n "$full" ] && command -v ethtool >/dev/null || exit 0
echo '= offload'
# If an interface has just been deleted, the kernel loads a module of that name for a privileged caller.
drop_privileges=
[ -n "$own" ] || drop_privileges="nsenter -S $NOBODY -G $UNUSED_GROUP"
for link in ipv4/conf/*; do
  case ${link##*/} in -* | *[!A-Za-z0-9_.@+-]*) ;; *) $drop_privileges ethtool -k "${link##*/}" 2>/dev/null ;; esac
done | grep -E "^(Features for |($OFFLOADS):)"
:
