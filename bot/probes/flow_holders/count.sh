# Prints "holder CONNECTIONS PID PORT NAME" for the process with the most connections to each port of the destination.
# shellcheck disable=SC2154 # set by other parts of the program: flow_to, unprivileged

prepare_unprivileged
case $flow_to in *:*) destination="[$flow_to]" ;; *) destination=$flow_to ;; esac
# shellcheck disable=SC2086 # split into words on purpose
in_namespace $unprivileged ss -tne dst "$destination" | add_holders | awk "$PREPARE_HOLDER_ROWS"'
  match($0, / owner:[0-9]+/) {
    pid = substr($0, RSTART + 7, RLENGTH - 7)
    port = $5
    sub(/.*:/, "", port)
    if (++held[pid, port] > most_held[port]) {
      most_held[port] = held[pid, port]
      top_holder[port] = pid
    }
  }
  END {
    for (port in top_holder) print most_held[port], top_holder[port], port
  }' | sort -rn | head -n "$MAX_HOLDERS" | while read -r count pid port; do
  print_line "holder $count $pid $port $(head -c 16 "/proc/$pid/comm" 2>/dev/null | tr -cd 'A-Za-z0-9_.-')"
done
