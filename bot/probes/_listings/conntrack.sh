# Prints the conntrack entries that contain $show_text.
# shellcheck disable=SC2086,SC2154 # fixed words; set by other parts of the program: within

# Older versions of conntrack(8) list only one address family at a time.
print_topic() {
  echo '= entries'
  settings=/proc/sys/net/netfilter/nf_conntrack
  if [ ! -e "${settings}_count" ]; then
    echo 'note The nf_conntrack module is not loaded.'
    return
  fi
  count=$($within cat "${settings}_count") limit=$(cat "${settings}_max")
  echo "note nf_conntrack_count is ${count:-unknown}, and nf_conntrack_max is ${limit:-unknown}."
  for family in ipv4 ipv6; do
    { $within sh -c "$LIST_CONNTRACK list_conntrack 0 -f $family" || echo unlisted; } | sed -n "
      s/^sampled\$/unread only the first $SAMPLE_ROWS entries were read, because conntrack(8) is not available/p
      s/^unlisted\$/unread could not list the entries: install conntrack(8) and load nf_conntrack_netlink/p
      /^ipv[46] /!s/^[^u].*/unread conntrack printed a line that is not an entry/p
      /^$family .*${show_text:-}/p"
  done
}
