# Functions that visit every network namespace. Unlike $NETNS, they have no limit, and include those without a process.

# Sets $members to a line "PID NAMESPACE" for every process, with "-" if its namespace is unreadable.
# The line of the pid "self" has the namespace of this script.
find_members() {
  members=$(printf '%s\n' /proc/self/ns/net /proc/[0-9]*/ns/net | xargs ls -lnd 2>/dev/null | awk '
    match($0, /\/proc\/[0-9a-z]+\/ns\/net/) {
      print substr($0, RSTART + 6, RLENGTH - 13), ($NF ~ /^net:/ ? substr($NF, 6, length($NF) - 6) : "-")
    }')
}

# Runs a command in each namespace of $members and of the mount table. Its output follows a line "in NAMESPACE FILE".
# If it fails, a line "unread REASON" follows. Status 1 or 2 without a message is only a grep that found nothing.
# If $only_netns is set, the other namespaces are skipped.
# Arguments: the command.
in_each_namespace() {
  printf '%s\n' "$members" | awk "$CHOOSE_NAMESPACES" - /proc/self/mountinfo | while read -r namespace file; do
    [ "${only_netns:-$namespace}" = "$namespace" ] || continue
    echo "in $namespace $file"
    case $file in
      self) enter= ;;
      /*) enter="nsenter --net=$file" ;;
      *)
        echo "unread it has no process, and is not mounted in /run/netns"
        continue
        ;;
    esac
    # shellcheck disable=SC2086 # fixed words and a validated path
    { error=$(exec $enter "$@" 2>&1 >&5 5>&- </dev/null); } 5>&1
    status=$?
    [ $status = 0 ] || { [ $status -le 2 ] && [ -z "$error" ]; } ||
      printf 'unread %.200s\n' "${error:-exit status $status}" | head -n 1
  done
}
