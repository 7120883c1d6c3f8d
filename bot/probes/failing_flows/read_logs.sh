# Defines read_logs, which prints what the logs that have just been written to say about limits and network errors.

read_logs() { # the last lines of the logs that have just been written to
  { find /var/log /var/lib/docker/containers -maxdepth 4 -type f -mmin -1 ! -path '*/audit/*' \
      \( -name '*log' -o -name messages \) | {
      set --; while [ $# -lt 30 ] && read -r file; do set -- "$@" "$file"; done
      [ $# = 0 ] || tail -n 100 /dev/null "$@" # with several files, tail prints their names
    }
    [ ! -d /run/systemd/system ] || { echo '==> journal'; timeout 2 journalctl -q -n 200 --since -6s; }
  } 2>/dev/null | awk -v now="$(date +%M:%S)" "$FIND_LIMITS"
}
