# Runs read_logs, which skips the remaining logs at its deadline, and reports if it got that far.
# shellcheck disable=SC2154 # set by read_centiseconds

deadline=
read_logs
read_centiseconds
[ -z "$deadline" ] || [ "$centiseconds" -lt "$deadline" ] || echo 'out of time'

# journalctl prints no error if it times out, or if it may read only the user's own journal.
if [ -d /run/systemd/system ] && may_read logs >/dev/null; then
  timeout 2 journalctl -q --system -n 1 >/dev/null 2>&1 || echo 'no journal'
fi
