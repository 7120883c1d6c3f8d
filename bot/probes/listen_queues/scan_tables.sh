# Functions that find non-empty accept queues in /proc/PID/net/tcp without entering the namespace.
#
# They do not use read_tcp_listeners, because awk reads whole blocks. To fill a block from a small table, the kernel
# walks the connections of the entire machine.

# Succeeds if a listener has at least that many connections queued, or if the table is so long that ss is cheaper.
# Arguments: table, threshold.
has_queue() {
  rows=0 longest_queue=0 past_listeners=
  while [ -z "$past_listeners" ] && read -r row; do
    # shellcheck disable=SC2086 # split into words on purpose
    scan_row $row
    [ "$longest_queue" -lt "$2" ] && [ $rows -lt 300 ] || return 0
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

# Updates $longest_queue and $past_listeners. A row with fewer than six fields was cut off. Listeners come first, but
# before Linux 4.4, half-open connections are listed among them.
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
