# Prints the network messages of the kernel log, with repeats counted.
# shellcheck disable=SC2154 # check_quoting sets $quoting

# No user chooses a path here, so the log is also read on a host that cannot drop privileges.
is_allowed logs || exit 0
check_quoting
# where dmesg supports it, read the whole log with one system call instead of one per line
# unformatted and unescaped, it takes half the time; --noescape needs util-linux 2.35
{ dmesg -S -r --noescape || dmesg -S; } 2>/dev/null |
  awk -v source=dmesg -v some=yes -v quoting="$quoting" "$COUNT_MESSAGES" && exit
{ dmesg 2>/dev/null || echo "!"; } | awk -v source=dmesg -v quoting="$quoting" "$COUNT_MESSAGES" && exit
# A container that is denied the log has none of its own. Only the initial network namespace has netdev_max_backlog.
if [ -e /run/systemd/container ] ||
  { [ -e /proc/sys/net/core/somaxconn ] && [ ! -e /proc/sys/net/core/netdev_max_backlog ]; }; then
  echo container
  exit
fi
dmesg_error=$(dmesg 2>&1 >/dev/null)
command -v journalctl >/dev/null || {
  printf '%s\n' "$dmesg_error" >&2
  exit 1
}
# a journal without kernel messages either does not store them or hides them from this user
{ journalctl -k -b -q --no-pager -o short-monotonic || echo "!"; } |
  awk -v source=journal -v some=yes -v quoting="$quoting" "$COUNT_MESSAGES" && exit
printf '%s\n' "$dmesg_error" >&2
[ "$(id -u)" = 0 ] || echo "the kernel log cannot be read: permission denied" >&2
exit 1
