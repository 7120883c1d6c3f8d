"""Starts programs under the name of a daemon."""

DEFINE_START = r"""
# start USER PROGRAM ARGUMENT...: runs a copy of sh that only waits, and adds it to $pid
start() {
  [ -e "$2" ] || cp /bin/dash "$2"
  read -r started < <(as_user "$1" "$2" -c 'echo $$; sleep 100; exit' "${@:3}" 2>&1)
  pid="${pid:+$pid }$started"
}
"""
