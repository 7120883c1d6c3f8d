"""Reads a container's files as untrusted data, with the host's tools only.

Opening /proc/PID/root/PATH is not enough: the kernel resolves a symlink there against the root of the reader, so a
container could name any file or device of the host. The path is therefore walked one component at a time, through
directory descriptors, which also holds while the container swaps the components.
"""

from shlex import quote

# O_PATH pins the file without opening it, so nothing that is swapped in for it is ever opened.
_READ_PINNED = r"""
import os, stat, sys
pin = os.open(sys.argv[1], os.O_PATH | os.O_NOFOLLOW)
if not stat.S_ISREG(os.fstat(pin).st_mode): sys.exit(1)
sys.stdout.buffer.write(open("/proc/self/fd/%d" % pin, "rb").read(int(sys.argv[2])))
"""

# A shell has neither O_PATH nor O_NOFOLLOW. Without Python, the open file is compared with the directory entry before
# anything is read. Files of procfs and sysfs look regular, but reading them can block or change the kernel's state.
_READ_ENTRY = (
    f"read_pinned={quote(_READ_PINNED)}"
    r"""
read_entry() { # an entry of the directory that descriptor 7 holds, byte limit
  [ -f "$1" ] || return
  case $(stat -f -c %T /proc/self/fd/7/.) in proc | sysfs | debugfs | tracefs) return 1 ;; esac
  if command -v python3 >/dev/null; then python3 -I -S -c "$read_pinned" "$1" "$2"; return; fi
  exec 8<"$1"
  [ -f /proc/self/fd/8 ] && opened=$(stat -L -c %d:%i /proc/self/fd/8) && [ "$opened" = "$(stat -c %d:%i "$1")" ] &&
    head -c "$2" <&8
}
"""
)

# `walked` is the directory that descriptor 7 holds, as a path without symlinks. After a symlink or `..` the walk starts
# again at the root, so it cannot climb above it. The limit on steps ends symlink loops.
_WALK = r"""
walk_root() { # root, path, byte limit
  todo=$2 walked= steps=0
  while [ -n "$todo" ] && [ $(( steps += 1 )) -le 256 ]; do
    [ -n "$walked" ] || exec 7<"$1/."
    part=${todo%%/*}; todo=${todo#"$part"}; entry=/proc/self/fd/7/$part
    if [ "${part:-.}" = . ]; then todo=${todo#/}
    elif [ "$part" = .. ]; then todo=${walked%/*}$todo walked=
    elif [ -L "$entry" ]; then
      link=$(readlink "$entry") || return
      case $link in /*) todo=$link$todo ;; *) todo=$walked/$link$todo ;; esac; walked=
    elif [ -z "$todo" ]; then read_entry "$entry" "$3"; return
    else exec 8<"$entry/."; [ /proc/self/fd/8/.. -ef /proc/self/fd/7 ] || return; exec 7<&8; walked=$walked/$part
    fi
  done; return 1
}
"""

READ_INSIDE = (
    _READ_ENTRY
    + _WALK
    + r"""
sees_host_files() { # pid, or 0 for the host
  [ "$1" = 0 ] || { [ "/proc/$1/root" -ef / ] && [ "/proc/$1/ns/mnt" -ef /proc/self/ns/mnt ]; }
}
read_inside() ( # pid, path, byte limit
  exec 2>/dev/null
  if sees_host_files "$1"; then [ -f "$2" ] && head -c "$3" <"$2"; else walk_root "/proc/$1/root" "$2" "$3"; fi
)
"""
)
"""Shell function `read_inside PID PATH BYTES`: prints the start of a file as that process sees it (PID 0: the host).

It fails for anything but a regular file inside the root of the process.
"""
