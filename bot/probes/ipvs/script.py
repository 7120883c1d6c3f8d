"""Shell program of the `ipvs` probe.

One grep finds the namespaces that have an IPVS table, and only these are read. The first reading also enters each of
them once for what does not change during a visit: timeouts, sysctls, local addresses and the table's owner. A reading
has three sections: the namespaces, the rows of the tables, and lines of `KIND PID …`.
"""

from bot.core.visit.probe import Gather
from bot.probes._container_files import READ_INSIDE
from bot.probes._keepalived_files import define_readers
from bot.probes._text import BARRED, SHOW_NETNS, list_namespace_files, require_tools
from bot.probes.ipvs import keepalived

MAX_TESTED_SERVERS = 8
"""Maximum number of suspicious real servers that get a test connection in one reading. For each service one more server
is tested."""

# Prints table rows only. The title line contains the size of the connection table, and is kept if a service follows it.
_TABLES = r"""
rows=$(grep -sHE '^(TCP|UDP|SCTP|FWM) |^  -> [0-9A-F[]|size=' $files /dev/null | awk '
  { split($0, part, "/"); pid = part[3] }
  /:IP Virtual Server version/ { head[pid] = $0; next }
  !(pid in seen) { seen[pid]; tables = tables " " pid }
  pid in head { print head[pid]; delete head[pid] }
  { print }
  END { print "tables" tables }')
tables=${rows##*tables}
rows=${rows%tables*}
printf '%s\n' "$rows"
[ -n "$tables" ] || { echo; exit 0; }
"""

MAX_CONNECTIONS = 20_000
"""Connections of a table that are read. For every 4 kB the kernel walks the table from its beginning, so that the time
grows by the square of their number. They stand in the order of their hash, so that the first ones are a fair sample."""
MAX_SECONDS = 3
"""Seconds for which the connections of one table are read."""

# Prints one line for each service, real server and state, with the number of connections; for UDP also how long the one
# lasts that was used last. A table of which only a part was read has a line `cut`.
_COUNT_CONNECTIONS = r"""
counted=$(for pid in $tables; do
  echo "in $pid"; set -- head -n $(( MOST + 1 )) "/proc/$pid/net/ip_vs_conn"
  timeout SECONDS "$@"
  case $? in
    0) ;;
    124 | 137 | 143) printf '\ncut\n' ;;
    *) "$@" || printf '\ncut\n' ;; # an old busybox wants `timeout -t`
  esac
done 2>/dev/null | awk '
  $1 == "in" { pid = $2; next }
  $1 == "cut" { cut[pid]; next }
  $1 != "Pro" && NF > 8 { n[pid " " $1 " " $4 " " $5 " " $6 " " $7 " " $8]++; if (++rows[pid] >= MOST) cut[pid] }
  $1 == "UDP" && $9 > lasts[pid " " $4 " " $5 " " $6 " " $7] + 0 { lasts[pid " " $4 " " $5 " " $6 " " $7] = $9 + 0 }
  END {
    for (key in n) print "conn", key, n[key]
    for (key in lasts) print "lasts", key, lasts[key]
    for (pid in cut) print "cut", pid, rows[pid] + 0
  }')
[ -z "$counted" ] || printf '%s\n' "$counted"
for pid in $tables; do
  { read -r head; read -r head; read -r totals; } <"/proc/$pid/net/ip_vs_stats" && echo "total" "$pid" $totals
done
"""

# Only keepalived's parent process is read, and only if it has virtual servers: many run VRRP alone.
_READ_KEEPALIVED = r"""
read_virtual_servers() { # pid
  read -r self comm state parent rest <"/proc/$1/stat" && ! grep -sqx keepalived "/proc/$parent/comm" || return 1
  configuration=$(emit_configuration "$1")
  printf '%s\n' "$configuration" | grep '^virtual_server' >/dev/null
}
print_configuration() { # table, pid
  printf '%s\n' "$configuration" | awk -v of="$1 $2" '
    sub(/^-- file [0-9]+ /, "") { print "file", of, $0; line = 0; next }
    { line++ }
    NF && ++printed > 20000 { print "line", of, line, "unresolved"; exit }
    NF { print "line", of, line, $0 }'
}
"""

_READ_SETTINGS = r"""
inside='
said=$(ipvsadm -Ln --timeout 2>&1) || said=${said:-no timeouts}
echo "timeout $table" $said
# not with read: the kernel gives a sysctl whole or not at all, and read asks for one byte
cd /proc/sys/net/ipv4/vs && grep -sH "" conn_reuse_mode conntrack expire_nodest_conn expire_quiescent_template |
  while IFS=: read -r key value; do echo "sysctl $table $key $value"; done
# not with "type local", of which busybox makes nothing
for family in 4 6; do ip -$family -o route show table local; done 2>/dev/null | awk -v pid="$table" "
  \$1 == \"local\" { print \"local\", pid, \$2 }"
'
if [ "$SAMPLE" = 1 ]; then
  set -- $NETNS
  own=
  while [ $# -ge 3 ]; do
    [ "$1" != "$NETNS_SELF" ] || own=$2; shift 3
  done
  devices=
  for pid in $tables; do devices="$devices /proc/$pid/net/dev"; done
  grep -sHoE '^ *(kube-ipvs0|kube-dummy-if|kube-bridge):' $devices /dev/null |
    while IFS=/ read -r empty proc pid device; do
      case $device in *kube-ipvs0:) echo "owner $pid kube-proxy" ;; *) echo "owner $pid kube-router" ;; esac
    done
  printf '%s\n' /proc/[0-9]*/comm | xargs grep -sxHE 'keepalived|ldirectord|kube-router|kube-proxy' | head -n 40 |
    while IFS=: read -r file name; do
      pid=${file#/proc/}; pid=${pid%/comm}
      [ "$name" != keepalived ] || read_virtual_servers "$pid" || continue
      for table in $tables; do
        # processes of one namespace share its files, and everybody may compare them
        [ "/proc/$pid/net/dev" -ef "/proc/$table/net/dev" ] || continue
        echo "owner $table $name"
        [ "$name" != keepalived ] || print_configuration "$table" "$pid"
        [ "$name" = kube-proxy ] || continue
        # addresses that it was told to leave alone, on its command line or in the configuration that this names
        words=$(tr '\0' '\n' <"/proc/$pid/cmdline")
        file=$(printf '%s\n' "$words" | sed -n 's/^--config=//p')
        {
          printf '%s\n' "$words" | sed -n 's/^--ipvs-exclude-cidrs=//p' | tr ',' '\n'
          read_inside "$pid" "$file" 1000000 |
            sed -n '/excludeCIDRs:/,/^ *[A-Za-z]*:.*/p; s/.*excludeCIDRs: *\[\(.*\)\].*/\1/p' |
            tr ',' '\n' | tr -d '" -'
        } | grep -xE '[0-9a-fA-F.:]+/[0-9]+' | head -n 64 | while read -r block; do echo "excluded $table $block"; done
      done
    done
  if [ -e /run/docker/netns/ingress_sbox ]; then
    printf '%s\n' "$rows" | awk -F/ '/:FWM /  && !($3 in told) { told[$3]; print "owner", $3, "docker swarm" }'
  fi
  for table in $tables; do
    export table
    if [ "$table" = "$own" ]; then (eval "$inside")
    else nsenter -t "$table" -n sh -c "$inside" || barred "$table" "$table"
    fi
  done
fi
"""

# A real server is suspicious if its port differs from that of half of its service, if its address appears with several
# ports, or if most of its connections fail. Only TCP servers with weight and NAT forwarding are tested: a server behind
# direct routing may listen on the virtual address alone. One more server of the service is tested as well, to
# distinguish a dead server from a dead network.
_TEST_SERVERS = r"""
plan=$({ printf '%s\n' "$counted"; printf '%s\n' "$rows"; } | awk -v most=MOST '
  function digit(c) { return index("0123456789ABCDEF", c) - 1 }
  function decimal(hex,   i, n) {
    n = 0; for (i = 1; i <= length(hex); i++) n = n * 16 + digit(substr(hex, i, 1))
    return n
  }
  function split_at(at) { port = at; sub(/.*:/, "", port); host = substr(at, 1, length(at) - length(port) - 1) }
  function dotted(h) {
    if (h ~ /^\[/) return substr(h, 2, length(h) - 2)
    return decimal(substr(h,1,2)) "." decimal(substr(h,3,2)) "." decimal(substr(h,5,2)) "." decimal(substr(h,7,2))
  }
  function place(h, p) { return (h ~ /:/ ? "[" h "]" : h) ":" p }
  $1 == "conn" {
    if ($3 != "TCP" || $8 == "NONE") next
    key = $2 " " place($4, $5) " " place($6, $7); all[key] += $9
    if ($8 == "ESTABLISHED") open[key] += $9
    if ($8 == "SYN_RECV" || $8 == "CLOSE") failed[key] += $9
    next
  }
  {
    pid = substr($1, 7); sub(/\/.*/, "", pid); line = $0; sub(/^[^:]*:/, "", line); n = split(line, word)
    if (word[1] != "->") { service = word[1] == "TCP" ? word[2] : ""; next }
    if (service == "" || word[3] != "Masq" || word[4] < 1) next
    key = pid " " service " " word[2]; order[++rows] = key; split_at(word[2])
    address[key] = host; number[key] = decimal(port); of[key] = pid " " service; same[of[key] " " host]++
    size[of[key]]++; alike[of[key] " " port]++; named[key] = port
  }
  END {
    for (i = 1; i <= rows; i++) {
      key = order[i]
      odd = size[of[key]] > 1 && alike[of[key] " " named[key]] * 2 <= size[of[key]]
      if (odd || same[of[key] " " address[key]] > 1 || (!open[key] && failed[key] * 2 > all[key])) {
        if (dials >= most) continue
        dials++; chosen[key] = 1; wanted[of[key]]++; print key, dotted(address[key]), number[key]
      }
    }
    for (i = 1; i <= rows; i++) {
      key = order[i]
      if (!(key in chosen) && wanted[of[key]] == 1) {
        wanted[of[key]]++; print key, dotted(address[key]), number[key]
      }
    }
  }')
[ -z "$plan" ] || [ "$SAMPLE" != 1 ] || echo 'ipvs suspects' >&4
command -v timeout >/dev/null && { command -v bash >/dev/null || command -v nc >/dev/null; } || {
  echo dialler none; exit 0; }
dial() { # pid service server address port
  enter="nsenter -t $1 -n"
  case " $NETNS " in *"$NETNS_SELF $1 "*) enter= ;; esac
  if command -v bash >/dev/null; then
    said=$($enter timeout 2 bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$4" "$5" 2>&1)
  else
    said=$($enter timeout 2 nc -z -v -w 2 "$4" "$5" 2>&1 </dev/null)
  fi
  case $?:$said in
    0:*) said=accepted ;;
    *refused*) said=refused ;;
    124:* | 137:* | 143:* | *timed\ out*) said=silent ;;
    *[Uu]nreachable* | *No\ route*) said=unreachable ;;
    *) said=failed ;;
  esac
  echo "connect $1 $2 $3 $said"
}
set -- $plan
while [ $# -ge 5 ]; do dial "$1" "$2" "$3" "$4" "$5" & shift 5; done
wait
:
"""

GATHER = Gather(
    ("/proc/net/ip_vs",),
    awk="""
function ipvs() { if (ROWS["/proc/net/ip_vs"]) ask("tables"); else say("absent") }
""",
)


def write_script(connections: int = MAX_CONNECTIONS) -> str:
    """The program, which reads at most so many connections of each table."""
    return (
        require_tools("grep", "awk", "cat")
        + BARRED
        + READ_INSIDE
        + SHOW_NETNS
        + list_namespace_files("ip_vs")
        + _TABLES
        + _COUNT_CONNECTIONS.replace("MOST", str(connections)).replace("SECONDS", str(MAX_SECONDS))
        + define_readers(keepalived.FILTER, 2_000_000)
        + _READ_KEEPALIVED
        + _READ_SETTINGS
        + _TEST_SERVERS.replace("MOST", str(MAX_TESTED_SERVERS))
    )


SCRIPT = write_script()
