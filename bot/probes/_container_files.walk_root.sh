# Resolves a path below a container's root, so that no symlink can lead out of it.
#
# `walked` is the directory that descriptor 7 holds, as a path without symlinks. After a symlink or `..` the walk starts
# again at the root, so it cannot climb above it. The limit on steps ends symlink loops.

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
