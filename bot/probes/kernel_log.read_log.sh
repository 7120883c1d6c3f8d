# Prints the network messages of the kernel log, with repeats counted.

# shellcheck disable=SC2016 # this is code for another program
complaints='
    BEGIN { most = '$MAX_MESSAGES' }
    NR == 1 { # it tells how far back the log reaches
      if ($0 == "!") { none = 1; exit }
      print source " " substr($0, 1, 200)
    }
    # the first line may be a complaint, too: a log that was cleared, or has come round, begins anywhere
    /'"$MESSAGE_PATTERN"'/ {
      time = "-"; text = substr($0, 1, 600)
      if (match(text, /\[ *[0-9]+\.[0-9]+\]/)) {
        time = substr(text, RSTART + 1, RLENGTH - 2); sub(/^ +/, "", time)
        text = substr(text, RSTART + RLENGTH)
      }
      sub(/^ *(\[ *[TC][0-9]+\])? */, "", text)
      key = text
      if (key ~ /martian/) sub(/source .*on dev/, "source * on dev", key)
      if (key ~ /Tx that/) sub(/index [0-9]+/, "", key)
      if (key ~ /timed out [0-9]+ ms/) sub(/timed out [0-9]+ ms/, "timed out", key)
      if (key ~ /entered promiscuous/) key = "promiscuous" # every bridge port says it
      if (key ~ /^IPv6: ADDRCONF/) next
      if (!(key in count)) { first[key] = time; order[++n] = key }
      count[key]++; last[key] = time; shown[key] = text; at[key] = NR
    }
    END {
      if (none || some && !NR) exit 1
      if (!NR) print source " "
      least = 0
      if (n > most) { # the newest ones
        for (i = 1; i <= n; i++) seen[at[order[i]]] = 1
        for (i = NR; i > 0; i--) if (i in seen && ++m == most) { least = i; break }
      }
      for (i = 1; i <= n; i++) {
        key = order[i]
        if (at[key] >= least) print count[key], first[key], last[key], substr(shown[key], 1, 400)
      }
    }'
# one system call for the whole log, where this dmesg knows it, instead of one for each line
dmesg -S 2>/dev/null | awk -v source=dmesg -v some=yes "$complaints" && exit
{ dmesg || echo "!"; } | awk -v source=dmesg "$complaints" && exit
# A container that is denied the log has none of its own. Only the initial network namespace has netdev_max_backlog.
if [ -e /run/systemd/container ] ||
  { [ -e /proc/sys/net/core/somaxconn ] && [ ! -e /proc/sys/net/core/netdev_max_backlog ]; }; then
  echo container; exit
fi
command -v journalctl >/dev/null || exit 1
# a journal without a line of the kernel does not keep its log, or keeps it from this login
{ journalctl -k -b -q --no-pager -o short-monotonic || echo "!"; } |
  awk -v source=journal -v some=yes "$complaints" && exit
[ "$(id -u)" = 0 ] || echo "the kernel log cannot be read: permission denied" >&2
exit 1
