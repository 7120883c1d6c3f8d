# Prints "PID CONNECTIONS SECONDS NAME" for each process that has left received data unread.
# shellcheck disable=SC2086,SC2154 # fixed words, set by prepare_unprivileged

# Finding the owners means listing the descriptors of every process, so the queues are checked first.
queues=$(ss -tn state established state close-wait) && expect_output ss "$queues" '*Recv-Q*' || exit
printf '%s\n' "$queues" | grep -qE '^[A-Z-]+ +([2-9]|[0-9]{2,}) ' || exit 0
prepare_unprivileged
$unprivileged ss -tnie state established state close-wait | add_holders | awk "$GROUP_UNREAD" |
  sort -k 2,2nr | head -n "$MAX_PROCESSES" | while read -r pid connections seconds; do
  name=$(tr -cd 'A-Za-z0-9._-' <"/proc/$pid/comm") || continue
  echo "$pid $connections $seconds ${name:-?}"
done
