# Resolves the flow's destination, and prints its routes in both directions and its IPVS servers.

# shellcheck disable=SC2086 # split into words on purpose
# shellcheck disable=SC2154 # set by other parts of the program: flow_pid
read_route() { # the words of a route; sets $device, $source and $next
  [ "$1" = local ] || next=$1
  while [ $# -gt 1 ]; do
    case $1 in
      dev) device=$2; shift ;; # the name may be a keyword
      iif) shift ;;
      src) source=$2 ;;
      via) next=$2; case $2 in inet*) next=$3 ;; esac ;;
    esac
    shift
  done
}
find_blackhole() { # addresses; the kernel gives the same error for a packet whose source it rejects
  for address; do
    case $(at ip -o route get "$address" 2>&1) in *'Invalid argument') say "blackhole $address"; return ;; esac
  done
}
look() { # label, arguments of `ip route get`; prints the route, interface and neighbour; sets $device and $source
  word=$1 device= next= source=; shift
  said=$(at ip -o route get "$@" 2>&1); status=$?
  say "$word $status $said"
  case $said in *'Invalid argument') find_blackhole "$1" ${3:+"$3"} ;; esac
  [ $status = 0 ] || return 0
  set -f; read_route $said; set +f
  [ -n "$next" ] || return 0
  link=$(show_link "$device"); say "link $link"
  neighbour=$(at ip -o neigh show to "$next" dev "$device"); say "neighbour $neighbour"
  say "matched $(at ip -o route get fibmatch "$@" 2>/dev/null)"
  describe_link 2>/dev/null
}
found=
# Prefer the name, as applications do: the inventory may have another address.
# A lookup that takes longer than a second is left to flow_dns, which shows what it is waiting for.
if [ -n "$flow_name" ] && [ -z "$flow_known" ]; then
  found=$(resolve "$flow_name" timeout 1) || [ $? = 127 ] || exit 125
fi
if [ -n "$found" ]; then say "called $flow_name"
else
  found="name $flow_to"
  case $flow_to in *:*) ;; *[!0-9.]*) found=$(resolve "$flow_to" timeout 1) || exit; say "called $flow_to" ;; esac
fi
[ -z "$flow_known" ] || say "called $flow_name $flow_known"
# shellcheck disable=SC2154 # set by other parts of the program: flow_port, flow_protocol
[ -n "$found" ] || { say "asked $flow_to $flow_port $flow_protocol - - 0"; exit 0; }
flow_to=${found%%"
"*}; flow_to=${flow_to#name }
if [ -z "$flow_source" ]; then
  set -- "$flow_to"
  # policy routing may depend on the source address, which can only be given while this namespace has it
  if [ -n "$flow_local" ]; then
    case $(at ip -o route get "$flow_local" 2>&1) in
      local*) set -- "$flow_to" from "$flow_local" ;; *) say "gone $flow_local" ;;
    esac
  fi
  look forth "$@"; source=${3:-$source}
  [ -z "$source" ] || [ "$source" = "$flow_to" ] || look back "$source" from "$flow_to" iif "$device"
else
  find_ingress # or else it is the interface that replies leave by
  [ -n "$flow_card" ] || flow_card=$(at ip -o route get "$flow_source" | sed -n 's/.* dev \([^ ]*\).*/\1/p')
  # without a return route the interface is unknown, so only the destination can be looked up
  set -- "$flow_to"; [ -z "$flow_card" ] || set -- "$flow_to" from "$flow_source" iif "$flow_card"
  look forth "$@"
  case $status$said in
    0local*) look back "$flow_source" from "$flow_to" ;;
    0*) look back "$flow_source" from "$flow_to" iif "$device" ;;
  esac
fi
case $flow_to in *:*) family=6 ;; *) family=4 ;; esac
say "default $(at ip -o -"$family" route show default | head -n 1)"
# an interface that receives router advertisements ignores them while it forwards, unless accept_ra is 2
advertised='^Icmp6InRouterAdvertisements[[:space:]]+[1-9]'
[ "$family" = 4 ] || at grep -rlE "$advertised" /proc/net/dev_snmp6 | while read -r file; do
  conf=/proc/sys/net/ipv6/conf/${file##*/}
  [ "$(at cat "$conf/accept_ra")$(at cat "$conf/forwarding")" != 11 ] || say "ignores_ra ${file##*/}"
done
dataplane=$(find_dataplane)
[ -z "$dataplane" ] || say "dataplane $dataplane $flow_pid"
say "bridge_filter $(at cat "/proc/sys/net/bridge/bridge-nf-call-ip${family%4}tables" 2>/dev/null)"
case $flow_to in *:*) set -- ipv6/conf/all/forwarding ;; *)
  set -- ipv4/ip_forward ipv4/conf/all/rp_filter ${flow_card:+"ipv4/conf/$flow_card/rp_filter"} ;;
esac
# shellcheck disable=SC2046 # split into words on purpose
say "asked $flow_to $flow_port $flow_protocol ${flow_source:--} ${flow_card:--}" $(cd /proc/sys/net && at cat "$@")
say "$found"
table=/proc/net/ip_vs; [ "$flow_pid" = 0 ] || table=/proc/$flow_pid/net/ip_vs
[ ! -r "$table" ] || awk -v to="$flow_to" -v port="$flow_port" -v protocol="$flow_protocol" "$HEX_ADDRESS"'
  BEGIN { want = toupper(protocol) " " hexadecimal(to) ":" sprintf("%04X", port) }
  $1 == "->" { if (on && n++ < 50) print "server", $2, $3, $4; next }
  { on = ($1 " " $2 == want); if (on) print "virtual" }' "$table"
:
