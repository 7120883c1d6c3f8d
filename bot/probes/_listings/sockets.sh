# Prints the socket counts of every process that has a socket.

# Copies its input once it has ended, so that the writer never waits for the reader.
buffer() { awk '{ line[NR] = $0 } END { for (i = 1; i <= NR; i++) print line[i] }'; }

find_members
# The socket tables and the descriptors are read at the same time.
counts=$(in_each_namespace awk "$READ_SOCKETS" | buffer | {
  list_all_descriptors
  printf '%-32s\n' tables
  cat
} | awk "$COUNT_SOCKETS") || exit
printf '%s\n' "$counts"
# shellcheck disable=SC2154 # set by find_members
printf '%s\n' "$counts" "$members" | awk '$1 == "holds" { print $2 } $2 == "-" { print $1 }' | describe_processes
