# Resolves a name as the flow's process would.

resolve_inside() { # name, then the command that looks it up
  name=$1; shift
  # shellcheck disable=SC2154 # set by other parts of the program: flow_pid
  hosts=$(read_inside "$flow_pid" /etc/hosts "$MAX_HOSTS_BYTES" |
    awk -v name="$name" -v most="$MAX_HOSTS_BYTES" "$PICK_HOSTS") ||
    { echo "the container's /etc/hosts is too large to search" >&2; return 125; }
  conf=$(read_inside "$flow_pid" /etc/resolv.conf "$MAX_CONF_BYTES" | awk "$PICK_RESOLV_CONF") &&
    sources=$(read_inside "$flow_pid" /etc/nsswitch.conf "$MAX_CONF_BYTES" | awk "$PICK_SOURCES") &&
    nsenter -t "$flow_pid" -n -u unshare -m \
      sh -c "$LOOK_UP_ISOLATED" sh "$name" "$hosts" "$conf" "$sources" "$@"
}

resolve() { # name, then an optional prefix such as `timeout 3`
  name=$1; shift
  if command -v getent >/dev/null; then set -- "$@" getent ahosts
  elif command -v nslookup >/dev/null; then set -- "$@" nslookup
  else echo "getent: not found" >&2; return 127
  fi
  if sees_host_files "$flow_pid"; then said=$(at "$@" "$name")
  else said=$(resolve_inside "$name" "$@") || return 125
  fi
  printf '%s\n' "$said" | awk '
    /^Name:/ { on = 1 }
    { address = $2 == "STREAM" ? $1 : on && /^Address/ ? $NF : "" }
    address != "" && !told[address]++ && ++n < 9 { print "name " address }'
}
