# Prints the links, addresses, routing rules, routes and sysctls of the current network namespace.
# shellcheck disable=SC2154 # set by the script that runs this one: ip, lines, full, own

# Prints the addresses, rules and routes of an address family. Routes come last, so that a full BGP table is cut off
# instead of dumped.
# Arguments: family, first commands.
list_family() {
  echo "= ipv$1"
  # An alias or a label can contain line breaks, and must not begin a section.
  { "$ip" "-$1" -o -d -batch - && echo complete; } <<END | sed -n "/^= /!p; ${lines}q"
${2}address
rule
route show table all
END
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
} 2>/dev/null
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

[ -n "$full" ] && command -v ethtool >/dev/null || exit 0
echo '= offload'
# If an interface has just been deleted, the kernel loads a module of that name for a privileged caller.
drop_privileges=
[ -n "$own" ] || drop_privileges="nsenter -S $NOBODY -G $UNUSED_GROUP"
for link in ipv4/conf/*; do
  case ${link##*/} in -* | *[!A-Za-z0-9_.@+-]*) ;; *) $drop_privileges ethtool -k "${link##*/}" 2>/dev/null ;; esac
done | grep -E "^(Features for |($OFFLOADS):)"
:
