# Prints the TCP and UDP sockets of every namespace, or of $show_netns, with their owners.
#
# With $show_text, connections that do not contain it are skipped. With $show_details, each is followed by its timer
# and its TCP statistics.
# shellcheck disable=SC2086,SC2154 # fixed words, set by prepare_unprivileged

find_members
# shellcheck disable=SC2034 # read by in_each_namespace
only_netns=${show_netns:-}
prepare_unprivileged
options=-tuane
# With privileges, `ss -i` would print the TCP-MD5 keys.
if [ "${show_details:-0}" = 1 ] && find_drop_tool; then options=-tuanei; fi
# The sockets and the descriptors are read at the same time.
{
  in_each_namespace $unprivileged ss $options | {
    list_all_descriptors
    printf '%-32s\n' sockets
    cat
  } | awk -v wanted="${show_text:-}" -v has_details="${show_details:-0}" "$NAME_OWNERS" || echo 'unread awk failed'
  [ -r /proc/1/fd ] || echo unnamed
  echo end
} | head -n "$MAX_OUTPUT_LINES" | head -c "$MAX_OUTPUT_BYTES"
