# Counts how many of the finished sockets that `socket_fds` saw are still open after a pause.

read -r up rest </proc/uptime
# shellcheck disable=SC2046 # split into words on purpose
set -- $(printf '%s\n' "$CARRY" | awk -v up="$up" -v pause="$PAUSE" '
  $1 != "left-open" { next }
  $2 == "since" { printf "%.2f\n", up - $3 < pause ? pause - up + $3 : 0; next }
  { for (i = 5; i <= NF; i++) { sub(/:.*/, "", $i); print "/proc/" $3 "/fd/" $i } }')
[ "$1" = 0.00 ] || sleep "$1" || sleep "$PAUSE"
shift
read -r up rest </proc/uptime
list_descriptors "$@" | awk -v up="$up" '
  { open[$1, $2] = $3 }
  END {
    lines = split(ENVIRON["CARRY"], line, "\n")
    for (i = 1; i <= lines; i++) {
      n = split(line[i], word); if (word[1] != "left-open") continue
      if (word[2] == "since") { printf "seconds %.2f\n", up - word[3]; continue }
      kept = 0
      for (k = 5; k <= n; k++) {
        split(word[k], part, ":"); if (open[word[3], part[1]] == "socket:[" part[2] "]") kept++
      }
      print word[2], word[3], n - 4, kept, word[4]
    }
  }'
