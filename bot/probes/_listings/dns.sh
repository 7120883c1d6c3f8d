# Prints the resolver's settings, as the first process of the namespace sees them. It sends no query.
# shellcheck disable=SC2154 # set by other parts of the program: netns_file, contents

# Prints the matching lines of a file, without their comments.
# Arguments: path, extended regular expression.
print_settings() {
  echo "= $1"
  if ! read_flow_file "$1" "$MAX_FILE_BYTES" 2>/dev/null; then
    echo "unread could not read $1"
    return
  fi
  # The shell has removed a final line break.
  [ ${#contents} -lt $((MAX_FILE_BYTES - 1)) ] || echo "unread only the first $MAX_FILE_BYTES bytes of $1 were read"
  printf '%s\n' "$contents" | sed 's/[#;].*//' | grep -E "$2" || echo "note $1 is missing or has no entries."
}

# Upstream servers matter only if resolv.conf names a local DNS server.
print_topic() {
  case $netns_file in
    self) flow_pid=0 ;;
    /proc/*)
      flow_pid=${netns_file#/proc/}
      flow_pid=${flow_pid%%/*}
      ;;
    *)
      printf '= files\nunread the namespace has no process, so it has no resolver settings to read\n'
      return
      ;;
  esac
  print_settings /etc/resolv.conf '^(nameserver|search|domain|options|sortlist)[[:blank:]]'
  if [ "$flow_pid" = 0 ] && printf '%s\n' "$contents" | grep -qE '^nameserver[[:blank:]]+(127\.|::1)'; then
    echo '= Upstream servers (up to 3)'
    ! may_read configuration || list_upstreams | sed 's/^behind=/nameserver /' | grep . ||
      echo 'note No upstream server was found in the configuration of the local DNS server.'
  fi
  print_settings /etc/nsswitch.conf '^[[:blank:]]*hosts:'
  print_settings /etc/hosts '^[[:blank:]]*[0-9A-Fa-f]*[.:][0-9A-Fa-f.:]*(%[A-Za-z0-9_.-]+)?[[:blank:]]'
}
