# Prints the packets that IP lost, and the firewall rules that drop or reject, in the flow's namespace.
#
# Only root can list the tables. A kernel without /proc/modules has no loadable modules, so running nft cannot load one.
# IPVS takes packets out of the IP layer, which looks like a loss.

net=/proc/net within=
# shellcheck disable=SC2154 # set by other parts of the program: flow_pid
# shellcheck disable=SC2034 # read by other parts of the program: within
[ "$flow_pid" = 0 ] || net=/proc/$flow_pid/net within="nsenter -t $flow_pid -n"
# shellcheck disable=SC2154 # set by other parts of the program: flow_to
case $flow_to in *:*) families=ip6 ;; *) families=ip ;; esac
kinds=' ' rest=
{ read -r rest <"$net/${families}_tables_names"; } 2>/dev/null; [ -z "$rest" ] || kinds=" $families "
nft=0; [ -e /proc/modules ] || nft=1
{ read -r nft </sys/module/nf_tables/refcnt; } 2>/dev/null
[ "$nft" = 0 ] || kinds="$kinds""nft "
[ "$kinds" != ' ' ] || { echo 'lost 0 0'; exit 0; }
[ ! -e "$net/${families}_tables_names" ] || [ -r "$net/${families}_tables_names" ] || { echo closed; exit 0; }
balanced=$net/ip_vs; [ -r "$balanced" ] || balanced=
awk '
  FILENAME ~ /ip_vs$/ { if (FNR > 3) skip = 1; next }
  $1 != head { head = $1; split($0, name); next }
  { for (i = 2; i <= NF; i++) n[name[i]] = $i; head = "" }
  END {
    if (skip) { print "lost 0 0"; exit }
    lost = n["InReceives"] + n["ReasmOKs"] - n["InDelivers"] - n["ForwDatagrams"] - n["InHdrErrors"]
    lost -= n["InAddrErrors"] + n["InUnknownProtos"] + n["InDiscards"] + n["ReasmReqds"]
    lost -= n["InNoRoutes"] + n["InTruncatedPkts"] + n["IPReversePathFilter"]
    unsent = "OutTransmits" in n ? n["OutRequests"] + n["ForwDatagrams"] - n["OutTransmits"] : 0
    printf "lost %d %d\n", lost, unsent
  }' "$net/snmp" "$net/netstat" ${balanced:+"$balanced"}
dump 2>/dev/null | awk "$PARSE_RULES"'
  BEGIN { pass = 1 }
  function deny(count, text) {
    if (text ~ /ct state invalid|--ctstate INVALID/) return # matches stray packets of closed connections
    found[++n] = count; at[n] = tool SUBSEP table SUBSEP chain; rule[n] = text
  }
  END {
    for (k = 1; k <= n; k++) {
      split(at[k], part, SUBSEP)
      print "deny\t" found[k] "\t" part[1] "\t" part[2] "\t" part[3] "\t" hooks(at[k], 0) "\t" rule[k]
    }
  }'
