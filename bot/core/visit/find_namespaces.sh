# Functions that list the host's network namespaces in $NETNS.
#
# One ls reads all links and, if needed, the sizes of the descriptor tables (shown since Linux 6.2).
# For a link that cannot be read, ls prints no arrow. Only numbers and these paths reach the `eval`.
# Without root most links are closed, but everybody may read the network files of a process: two processes whose net/dev
# has the same inode are in the same namespace.

# Users can create any number of namespaces, so those of the visit and of pid 1 are listed regardless of the limit.
PRINT_NAMESPACES='
  function is_hosts(id) { return id == own || lowest_pid[id] == 1 }
  function print_namespaces(   id, listed) {
    for (id in lowest_pid) listed += is_hosts(id)
    for (id in lowest_pid) {
      if (is_hosts(id) || listed++ < most) print id, lowest_pid[id], count[id]
    }
  }'

# Sets and exports $NETNS and the other NETNS_ variables.
# Arguments: pid of the visit's shell.
find_namespaces() {
  NETNS= NETNS_TOTAL=0 NETNS_SELF= NETNS_UNREAD= NETNS_CLOSED= NETNS_NAMELESS= closed=
  # shellcheck disable=SC2046 # split into words on purpose
  eval "$(ls -lnd $(
    printf ' %s/ns/net' /proc/[0-9]*
    [ -z "$sized" ] || printf ' %s/fd' /proc/[0-9]*
  ) |
    awk -v self="$1" -v most="$MAX_NETNS" "$PRINT_NAMESPACES"'
    $NF ~ /^net:\[[0-9]+\]$/ {
      split($(NF - 2), part, "/")
      pid = part[3] + 0
      id = substr($NF, 6, length($NF) - 6)
      if (!(id in lowest_pid)) {
        total++
        lowest_pid[id] = pid
      } else if (pid < lowest_pid[id]) {
        lowest_pid[id] = pid
      }
      count[id]++
      if (pid == self) own = id
      next
    }
    $NF ~ /^\/proc\/[0-9]+\/ns\/net$/ {
      split($NF, part, "/")
      closed = closed part[3] " "
      next
    }
    $NF ~ /^\/proc\/[0-9]+\/fd$/ { table[++tables] = $5 + 0 " " $NF }
    END {
      print "NETNS_TOTAL=" total + 0 " NETNS_SELF=" own " closed=\047" closed "\047"
      printf "NETNS=\047"
      print_namespaces()
      printf "\047\nSIZES=\047"
      for (i = 1; i <= tables; i++) print "/proc/sizes:" table[i]
      print "\047"
    }')"
  NETNS=${NETNS%"$nl"} SIZES=${SIZES%"$nl"}
  # shellcheck disable=SC2086 # split into words on purpose
  [ -z "$closed" ] || add_closed_processes "$1" $NETNS
  export NETNS NETNS_TOTAL NETNS_SELF NETNS_UNREAD NETNS_CLOSED NETNS_NAMELESS
}

# Adds the processes in $closed, whose namespace link is unreadable, to $NETNS by the inode of their net/dev.
# Arguments: pid of the visit's shell, then the words of $NETNS.
add_closed_processes() {
  # Namespace ids and process counts are tried as pids too. That is harmless, and saves a loop.
  # shellcheck disable=SC2046,SC2086 # split into words on purpose
  eval "$(ls -id $(printf ' /proc/%s/net/dev' "$@" $closed) | awk -v self="$1" -v known="$*" -v closed="$closed" \
    -v own="$NETNS_SELF" -v total="$NETNS_TOTAL" -v most="$MAX_NETNS" "$PRINT_NAMESPACES"'
    $1 ~ /^[0-9]+$/ && $2 ~ /^\/proc\/[0-9]+\/net\/dev$/ {
      split($2, part, "/")
      inode_of[part[3]] = $1
    }
    END {
      word_count = split(known, word, " ")
      for (i = 2; i + 2 <= word_count; i += 3) {
        id = word[i]
        lowest_pid[id] = word[i + 1] + 0
        count[id] = word[i + 2]
        if (lowest_pid[id] in inode_of) namespace_of[inode_of[lowest_pid[id]]] = id
      }
      if (self in inode_of && own != "") namespace_of[inode_of[self]] = own
      word_count = split(closed, word, " ")
      for (i = 1; i <= word_count; i++) {
        pid = word[i] + 0
        if (!(pid in inode_of)) {
          if (unread++ < 50) unread_pids = unread_pids pid " "
          continue
        }
        if (closed_count++ < 5000) closed_pids = closed_pids pid " "
        if (!(inode_of[pid] in namespace_of)) {
          namespace_of[inode_of[pid]] = inode_of[pid]
          nameless = nameless inode_of[pid] " "
          total++
        }
        id = namespace_of[inode_of[pid]]
        if (!(id in lowest_pid) || pid < lowest_pid[id]) lowest_pid[id] = pid
        count[id]++
      }
      print "NETNS_TOTAL=" total + 0 " NETNS_UNREAD=\047" unread_pids "\047 NETNS_CLOSED=\047" closed_pids "\047"
      printf "NETNS_NAMELESS=\047%s\047\nNETNS=\047", nameless
      print_namespaces()
      print "\047"
    }')"
  NETNS=${NETNS%"$nl"}
}
