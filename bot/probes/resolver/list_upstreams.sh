# Defines list_upstreams.

# Prints "behind=ADDRESS" for the first three upstream servers of a local DNS server.
list_upstreams() {
  files=0
  for file in $UPSTREAM_FILES; do
    [ -s "$file" ] && [ $((files += 1)) -le "$MAX_UPSTREAM_FILES" ] || continue
    run_as_owner "$file" "$READ_UPSTREAMS"
    echo
  done | awk '/^([0-9]+[.][0-9.]+|[0-9A-Fa-f]*:[0-9A-Fa-f:.]+)$/ && !/^127\.|^::1$/ && !seen[$0]++ && printed++ < 3 {
    print "behind=" $0
  }'
}
