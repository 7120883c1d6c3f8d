# Functions that find non-empty accept queues in /proc/PID/net/tcp without entering the namespace.

# Succeeds if a listener has at least that many connections queued.
# Arguments: table, threshold.
has_queue() {
  # Listeners come first, and read fetches one row at a time, so the kernel need not walk the whole connection table.
  # Before Linux 4.4, half-open connections are listed among the listeners.
  rows=0
  while read -r _ _ _ state queues rest; do
    case $state in
      0A) [ $((0x${queues#*:})) -lt "$2" ] || return 0 ;;
      03) [ $rows -lt 300 ] || return 0 ;;
      st | rem_address | local_address) ;;
      *) return 1 ;;
    esac
    rows=$((rows + 1))
  done <"$1"
  return 1
}

# Sets $queued_tables to the tables in which a listener's queue reaches the threshold.
# Arguments: table, threshold, ....
# shellcheck disable=SC2154 # set by other parts of the program: nl, single
scan_tables() {
  queued_tables=' ' table= paths=
  for word in "$@"; do case $word in /*) paths="$paths $word" ;; esac done
  set -f
  IFS=$nl
  # shellcheck disable=SC2086 # split into words on purpose
  for line in $(
    unset IFS
    head -c "$HEAD_BYTES" $paths /dev/null
  ) '==>  <=='; do
    # shellcheck disable=SC2086 # split into words on purpose
    case $line in
      "==> "*)
        while [ -n "$table" ] && [ $# -gt 2 ] && [ "$1" != "$table" ]; do shift 2; done # skip tables that vanished
        [ "$1" != "$table" ] || {
          unset IFS
          reaches_threshold "$2" && queued_tables="$queued_tables$table "
          IFS=$nl
        }
        table=${line#==> } table=${table% <==} longest_queue=0 size=0 past_listeners=
        ;;
      *)
        size=$((size + ${#line} + 1))
        [ -n "$past_listeners" ] || {
          IFS=' '
          scan_row $line
          IFS=$nl
        }
        ;;
    esac
  done
  set +f
  unset IFS
}

# Updates $longest_queue and $past_listeners. With fewer than six it was cut off.
# Arguments: the fields of a row.
scan_row() {
  row_state=$4 row_queues=$5 row_timer=$6
  case $row_state${row_timer:+.} in
    0A.)
      queue_length=$((0x${row_queues#*:}))
      [ $queue_length -le "$longest_queue" ] || longest_queue=$queue_length
      ;;
    03. | st. | '' | *[!.]) ;;
    *) past_listeners=yes ;;
  esac
}

# Succeeds if a queue in $table is at least that long. Reads the rest of a table that was cut off before the end of its
# listeners.
# Arguments: threshold.
reaches_threshold() {
  [ "$longest_queue" -lt "$1" ] || return 0
  [ -z "$past_listeners$single" ] && [ "$size" -ge "$HEAD_BYTES" ] && has_queue "$table" "$1"
}
