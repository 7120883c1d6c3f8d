# Prints "found", "absent" or "unread" for the conntrack entries whose replies go to the flow's destination.
# shellcheck disable=SC2154 # set by other parts of the program: flow_pid, flow_protocol, flow_to

if [ "$(id -u)" = 0 ] && [ -e /proc/sys/net/netfilter/nf_conntrack_count ]; then
  list_conntrack "$flow_pid" -p "$flow_protocol" --reply-dst "$flow_to" |
    awk -v client="$flow_to" -v protocol="$flow_protocol" "$FIND_REQUESTS"
else
  echo unread
fi
