# Connects to the real servers that look broken, and to a healthy one for comparison.
#
# A real server is suspicious if its port differs from that of half of its service, if its address appears with several
# ports, or if most of its connections fail. Only TCP servers with weight and NAT forwarding are tested: a server behind
# direct routing may listen on the virtual address alone. One more server of the service is tested as well, to
# distinguish a dead server from a dead network.

# shellcheck disable=SC2154 # set by other parts of the program: counted, rows
plan=$({ printf '%s\n' "$counted"; printf '%s\n' "$rows"; } | awk -v most="$MAX_TESTED_SERVERS" '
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
    # shellcheck disable=SC2016 # this is code for another program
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
# shellcheck disable=SC2086 # split into words on purpose
set -- $plan
while [ $# -ge 5 ]; do dial "$1" "$2" "$3" "$4" "$5" & shift 5; done
wait
:
