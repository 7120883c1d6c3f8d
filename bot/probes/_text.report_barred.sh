# Reports a network namespace that this login may not enter.

barred() { # namespace, pid; call after a command failed there, to report missing permission to enter
  [ -e "/proc/$2/net/dev" ] || return 0 # the process has exited
  command -v nsenter >/dev/null && ! nsenter -t "$2" -n true 2>/dev/null || return 1 # the command itself failed
  printf 'barred %s\n' "$1"
}
