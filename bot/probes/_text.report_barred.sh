# Reports a network namespace that this login may not enter.

barred() { # namespace, pid: after a command failed there; tells of a namespace that this login may not enter
  [ -e "/proc/$2/net/dev" ] || return 0 # its process ended
  command -v nsenter >/dev/null && ! nsenter -t "$2" -n true 2>/dev/null || return 1 # it is the command that fails
  printf 'barred %s\n' "$1"
}
