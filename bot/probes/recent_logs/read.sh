# Runs read_logs, and reports if the journal cannot be read.

read_logs

# journalctl prints no error if it times out, or if it may read only the user's own journal.
if [ -d /run/systemd/system ] && may_read logs >/dev/null; then
  timeout 2 journalctl -q --system -n 1 >/dev/null 2>&1 || echo 'no journal'
fi
