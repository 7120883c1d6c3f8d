# Reads one regular file from a directory that is already open.
#
# A shell has neither O_PATH nor O_NOFOLLOW. Without Python, the open file is compared with the directory entry before
# anything is read. Files of procfs and sysfs look regular, but reading them can block or change the kernel's state.

read_entry() { # an entry of the directory that descriptor 7 holds, byte limit
  [ -f "$1" ] || return
  case $(stat -f -c %T /proc/self/fd/7/.) in proc | sysfs | debugfs | tracefs) return 1 ;; esac
  if command -v python3 >/dev/null; then python3 -I -S -c "$READ_PINNED" "$1" "$2"; return; fi
  exec 8<"$1"
  [ -f /proc/self/fd/8 ] && opened=$(stat -L -c %d:%i /proc/self/fd/8) && [ "$opened" = "$(stat -c %d:%i "$1")" ] &&
    head -c "$2" <&8
}
