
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
