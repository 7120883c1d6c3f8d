"""Shell program of the `listen_queues` probe.

`GATHER` uses counters to find namespaces in which a queue may be nearly full. `TABLES` reads how many connections wait
at each listener there. `SCRIPT` enters a namespace only if that is not enough.
"""

from bot.core.visit.probe import SAMPLES, Gather
from bot.probes._server import PRINT_SERVER_CONFIG
from bot.probes._text import BARRED, require_tools

MAX_IGNORED_CONNECTIONS = 12
"""Number of connections up to which no accept queue in a namespace needs to be read, if none was ever dropped there.
Queues with a limit below 16 are small on purpose, and it takes 13 connections to nearly fill one of 16."""
MAX_WITH_DROPS = 16
"""Number of namespaces that are entered although nobody may wait there, since connections were dropped there before."""
TLS_PORTS = (
    "443$|^(465|563|636|853|99[0-5]|2376|2379|2380|3269|4433|5061|5671|5986|6514|6697|8501|8883|10250|10257|10259)$"
)
"""Ports on which a server begins with TLS, as a rule: those that end in 443, and those of mail, LDAP, DNS, messages,
Docker, etcd and Kubernetes."""
MAX_TIMED_PORTS = 8
"""Ports of a host for which the last look reads since when their clients wait."""
MAX_SERVERS = 4
"""Servers whose backlog setting is read: those with the most drops and waiting connections."""
MAX_OPEN_CONNECTIONS = 50_000
"""Open connections of a namespace up to which the waiting ones are looked up among them."""
HEAD = 440
"""Bytes read from the beginning of each /proc/PID/net/tcp. This covers the title, one listener, and the state of the
next row, for IPv4 and IPv6. Every further row makes the kernel continue through the whole machine's connection
table."""

GATHER = Gather(
    ("net/netstat",),
    first=("net/sockstat", "net/sockstat6", "net/snmp"),
    skips="^MPTcpExt:",
    between=("waiting", "drops"),
    awk=r"""
function listen_queues(   i, k, id, word, before, again, four, six, made, open, reset, most, drops, never, path, n) {
  for (k = 1; k <= LINES; k++) {
    split(CARRIED[k], word)
    if (word[1] == "drops") before[word[2]] = word[3]
    if (word[1] == "waiting") again[word[2]] = 1
  }
  for (i = 1; i <= SPACES; i++) {
    id = ID[i]; path = net(i, "netstat")
    drops = counter(path, "TcpExt", "ListenOverflows") "/" counter(path, "TcpExt", "ListenDrops")
    never = drops == "0/0"
    if (SAMPLE > 1) {
      if (id in again || (id in before ? before[id] : "0/0") != drops) ask((never ? "peep " : "enter ") id " " PID[i])
      continue
    }
    if (!never) carry("drops " id " " drops)
    four = listen_queues_used(net(i, "sockstat")); six = listen_queues_used(net(i, "sockstat6"))
    if (!(four + six)) continue
    ask("used " id " " PID[i] ":" four + six)
    if (i == OWN) { ask((never ? "peep " : "enter ") id " " PID[i]); continue }
    # a queue that overflows in bursts may be empty just now, and its owner is looked up after this look alone
    if (!never && ++n <= BURSTS) { ask("enter " id " " PID[i]); continue }
    # who waits was made here, and is established or was reset: with fewer there is no queue worth a look
    path = net(i, "snmp"); made = counter(path, "Tcp", "PassiveOpens")
    open = counter(path, "Tcp", "CurrEstab"); reset = counter(path, "Tcp", "EstabResets"); most = MATTERS + 1
    if (open != "" && reset != "") most = open + reset
    if (made != "" && made < most) most = made
    if (most <= MATTERS && never) continue
    # with as many as that at one listener its queue may be as good as full, and where it once was, with one
    k = never ? MATTERS + 1 : 1
    ask("wait" (four + reset > k ? "4" : "") (six + reset > k ? "6" : "") ":" k " " id " " PID[i])
  }
}
function listen_queues_used(path,   k, word, used) {
  for (k = 1; k <= ROWS[path]; k++) if (ROW[path, k] ~ /^TCP6?: inuse / && split(ROW[path, k], word)) used += word[3]
  return used + 0
}
""".replace("MATTERS", str(MAX_IGNORED_CONNECTIONS)).replace("BURSTS", str(MAX_WITH_DROPS)),
)

TABLES = r"""
waits() { # table, how many; whether as many wait at one of the listeners
  # They stand before the connections, and read takes one row at a time from the kernel, which would walk the machine's
  # whole table for more. Half-open ones stand among them on kernels before 4.4.
  rows=0
  while read -r slot local peer state queues rest; do
    case $state in
      0A) [ $(( 0x${queues#*:} )) -lt "$2" ] || return 0 ;;
      03) [ $rows -lt 300 ] || return 0 ;;
      st | rem_address | local_address) ;;
      *) return 1 ;;
    esac
    rows=$(( rows + 1 ))
  done <"$1"
  return 1
}
heads() { # table, how many, ...: puts into $crowd the tables with a listener at which as many wait
  crowd=' ' table= paths=
  for word in "$@"; do case $word in /*) paths="$paths $word" ;; esac; done
  set -f; IFS=$nl
  for line in $(unset IFS; head -c HEAD $paths /dev/null 2>/dev/null) '==>  <=='; do
    case $line in
      "==> "*)
        while [ -n "$table" ] && [ $# -gt 2 ] && [ "$1" != "$table" ]; do shift 2; done # tables that are gone
        [ "$1" != "$table" ] || { unset IFS; reached "$2" && crowd="$crowd$table "; IFS=$nl; }
        table=${line#==> } table=${table% <==} most=0 size=0 over= ;;
      *) size=$(( size + ${#line} + 1 )); [ -n "$over" ] || { IFS=' '; row $line; IFS=$nl; } ;;
    esac
  done
  set +f; unset IFS
}
row() { # its words; without a sixth it was cut
  case $4${6:+.} in
    0A.) n=$(( 0x${5#*:} )); [ $n -le $most ] || most=$n ;;
    03. | st. | '' | *[!.]) ;;
    *) over=yes ;;
  esac
}
reached() { # how many; a table that was cut within its listeners, or among half-open ones, is read on
  [ "$most" -lt "$1" ] || return 0
  [ -z "$over" ] && [ $size -ge HEAD ] && waits "$table" "$1"
}
""".replace("HEAD", str(HEAD))
"""Shell functions. `heads TABLE N…` sets $crowd to the tables in which at least N connections wait at one listener."""

WAITS = r"""
waits() { # namespace, pid: for each port with a queue at the first look, who of that queue still waits, and since when
  case $nl$CARRY in *"${nl}queue $1 "*) ;; *) return 0 ;; esac
  open=$(awk '$1 == "Tcp:" { line = $10 } END { print line }' "/proc/$2/net/snmp" 2>/dev/null)
  [ "${open:-0}" -le MOST ] || return 0
  read -r now rest </proc/uptime
  printf '%s\n' "$CARRY" | while read -r word id port first since; do
    [ "$word $id" = "queue $1" ] || continue
    # what nobody accepted has no inode yet, and has sent nothing since it was made
    $enter ss -tnei state established state close-wait "( sport = :$port )" 2>/dev/null </dev/null |
      awk -v port="$port" -v first="$first" -v since="$since" -v now="$now" '
        function ago(what) { return match($0, " " what ":[0-9]+") ? substr($0, RSTART + length(what) + 2) + 0 : 0 }
        /^[^ \t]/ { waits = 0 }
        / ino:0( |$)/ { waits = 1; all++ }
        waits && / cwnd:/ {
          age = ago("lastsnd"); if (age > 3600000) age = ago("lastack") # old kernels do not set it behind SYN cookies
          if (age > longest) longest = age
          if (age >= (now - since) * 1000) left++
        }
        END { printf "waits %d %d %.2f %d %d %d\n", port, first, now - since, all, left, longest }'
  done
}
""".replace("MOST", str(MAX_OPEN_CONNECTIONS))
"""A shell function: `waits` prints `waits PORT FIRST SECONDS ALL LEFT LONGEST`. Of the FIRST clients that waited
SECONDS ago LEFT still wait. ALL wait now, and the first of them for LONGEST milliseconds."""

_SERVERS = r"""
busy_servers() { # rows of ss; prints the pids that own the listeners with waiting or dropped connections
  printf '%s\n' "$CARRY" "$1" | awk '
    $1 == "owner" { owner[$2] = $3 }
    /^[0-9]|^LISTEN/ { load = $1 == "LISTEN" ? $2 : $1 }
    match($0, / ino:[0-9]+/) { pid = owner[substr($0, RSTART + 5, RLENGTH - 5)] }
    match($0, /,d[0-9]+\)/) { load += substr($0, RSTART + 2, RLENGTH - 3) }
    pid && load { busy[pid] += load; pid = load = 0 }
    END { for (pid in busy) printf "%.0f %s\n", busy[pid], pid }' | sort -rn | awk 'NR <= MOST { print $2 }'
}
""".replace("MOST", str(MAX_SERVERS))

SCRIPT = (
    require_tools("ss", "awk", "head")
    + r"""
nl='
'
"""
    + TABLES
    + WAITS
    + BARRED
    + PRINT_SERVER_CONFIG
    + _SERVERS
    + r"""
# `state listening`, not `-l`: the latter makes the kernel walk the table of connections, too
look() { # how, namespace, pid
  how=$1; shift
  enter="nsenter -t $2 -n"; [ "$1" != "$NETNS_SELF" ] || enter=
  # -e tells whose a socket is, and costs more than all the rest
  if [ "$how" = peep ] && rows=$($enter ss -HOtnm state listening 2>/dev/null); then
    case $nl$rows in *"$nl"[1-9]*) ;; *) printf 'in %s\n%s\n' "$1" "$rows"; return ;; esac
  fi
  read -r up rest </proc/uptime
  rows=$($enter ss -HOtnem state listening 2>/dev/null) || rows=$($enter ss -tnem state listening) || {
    barred "$1" "$2" || exit 1
    return 0
  }
  printf 'in %s %s\n%s\n' "$1" "$up" "$rows"
  [ "$SAMPLE" != LAST ] || waits "$1" "$2"
}
tables=
set -- $PLAN
while [ $# -ge 3 ]; do
  case $1 in wait4*) tables="$tables /proc/$3/net/tcp ${1#*:}" ;; esac
  case $1 in wait6:* | wait46:*) tables="$tables /proc/$3/net/tcp6 ${1#*:}" ;; esac
  shift 3
done
crowd=
[ -z "$tables" ] || heads $tables
all=$(
  set -- $PLAN
  while [ $# -ge 3 ]; do
    case $1 in
      enter | peep) look "$1" "$2" "$3" ;;
      wait*) case $crowd in *" /proc/$3/net/tcp "* | *" /proc/$3/net/tcp6 "*) look enter "$2" "$3" ;; esac ;;
    esac
    shift 3
  done
) || exit
printf '%s\n' "$all"
[ "$SAMPLE" != LAST ] || for pid in $(busy_servers "$all"); do (print_server_config "$pid"); done
[ "$SAMPLE" = 1 ] || exit 0
{ printf '%s\n' "$PLAN"; printf '%s\n' "$all"; } | awk '
  $1 == "enter" || $1 == "peep" || $1 ~ /^wait/ { next }
  $1 == "used" { split($3, part, ":"); pid[$2] = part[1]; used[$2] = part[2]; next }
  $1 == "in" { id = $2; up = $3; next }
  ($1 ~ /^[1-9]/ || $1 == "LISTEN" && $2 > 0) && !(id in told) { told[id] = 1; print "waiting", id, "-" }
  /^[0-9]|^LISTEN/ {
    known[id]++; at = $1 == "LISTEN" ? 2 : 1
    local = $(at + 2); port = local; sub(/.*:/, "", port)
    if ($at > MATTERS) { queue[id " " port] += $at; looked[id " " port] = up }
    # for `certificates`
    if (id == ENVIRON["NETNS_SELF"] && port ~ /TLS/ && !(port in tls)) { tls[port] = 1; print "tls", port, local }
  }
  match($0, / ino:[0-9]+/) {
    inode = substr($0, RSTART + 5, RLENGTH - 5); print "listens", id, inode
    at = $1 == "LISTEN" ? 2 : 1
    if ($at > 0 && $at >= 0.8 * $(at + 1)) print "queued", id, inode
  }
  END {
    print "looked"; for (id in used) if (used[id] > known[id]) print "connected", id, pid[id]
    for (port in queue) if (ports++ < PORTS) print "queue", port, queue[port], looked[port]
  }' >&4
:
""".replace("TLS", TLS_PORTS)
    .replace("LAST", str(SAMPLES))
    .replace("MATTERS", str(MAX_IGNORED_CONNECTIONS))
    .replace("PORTS", str(MAX_TIMED_PORTS))
)
