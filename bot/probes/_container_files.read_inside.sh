# Reads a file as a given process sees it.

sees_host_files() { # pid, or 0 for the host
  [ "$1" = 0 ] || { [ "/proc/$1/root" -ef / ] && [ "/proc/$1/ns/mnt" -ef /proc/self/ns/mnt ]; }
}
read_inside() ( # pid, path, byte limit
  exec 2>/dev/null
  if sees_host_files "$1"; then [ -f "$2" ] && head -c "$3" <"$2"; else walk_root "/proc/$1/root" "$2" "$3"; fi
)
