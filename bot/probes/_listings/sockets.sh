# Prints the socket counts of every process that has a socket.

# Copies its input once it has ended, so that the writer never waits for the reader.
buffer() { awk '{ line[NR] = $0 } END { for (i = 1; i <= NR; i++) print line[i] }'; }

# Prints "elsewhere PID" if a thread has another network namespace, whose socket tables may not have been read.
# Arguments: pid.
check_threads() {
  for thread in "/proc/$1"/task/*/ns/net; do
    if [ ! "$thread" -ef "/proc/$1/ns/net" ] && [ -e "$thread" ]; then
      echo "elsewhere $1"
      return
    fi
  done
}

find_members
# The socket tables and the descriptors are read at the same time.
counts=$(in_each_namespace awk "$READ_SOCKETS" | buffer | {
  list_all_descriptors
  printf '%-32s\n' tables
  cat
} | awk "$COUNT_SOCKETS") || exit
printf '%s\n' "$counts"
# The last count is that of the sockets in no table.
for pid in $(printf '%s\n' "$counts" | sed -n 's/^holds \([0-9]*\) .* [1-9][0-9]*$/\1/p'); do check_threads "$pid"; done
# shellcheck disable=SC2154 # set by find_members
printf '%s\n' "$counts" "$members" | awk '$1 == "holds" { print $2 } $2 == "-" { print $1 }' | describe_processes
