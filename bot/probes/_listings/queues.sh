# Prints every TCP and Unix listener with its accept queue and its owner.

find_members
prepare_unprivileged
# `state listening`, not `-l`: the latter makes the kernel walk the table of connections, too.
# A line break in the name of a Unix socket could imitate a row, so such sockets are left out. The flag
# 00010000 marks a listener, and most containers have none. That is no failure, even if ss has printed a warning.
list_listeners='ss -tne state listening && echo unix || exit
  grep -q " 00010000 " /proc/net/unix || exit 0
  exec ss -xn state listening not src "*
*"'
# The listeners and the descriptors are read at the same time.
# shellcheck disable=SC2086,SC2154 # fixed words, set by prepare_unprivileged
listeners=$(in_each_namespace $unprivileged sh -c "$list_listeners" | {
  list_all_descriptors
  printf '%-32s\n' listeners
  cat
} | awk "$ADD_OWNERS") || exit
printf '%s\n' "$listeners"
printf '%s\n' "$listeners" | awk '$1 ~ /^listens/ && $6 && !seen[$6]++ { print $6 }' | describe_processes
