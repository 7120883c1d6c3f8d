# Prints the processes that hold the most TCP memory.

command -v ss >/dev/null || exit 0
prepare_unprivileged
holders=$(
  # shellcheck disable=SC2086 # split into words on purpose
  set -- $PLAN
  while [ $# -ge 2 ]; do
    namespace=$1 pid=$2
    enter="nsenter -t $pid -n"
    [ "$namespace" != "$NETNS_SELF" ] || enter=
    echo "in $namespace"
    # shellcheck disable=SC2086,SC2154 # set by prepare_unprivileged
    $enter $unprivileged ss -tanme || report_inaccessible "$namespace" "$pid" || exit
    shift 2
  done | add_holders | awk "$REMOVE_NAMES"'
    $1 == "in" {
      id = $2
      next
    }
    $1 == "barred" {
      print
      next
    }
    /^[A-Z]/ && $1 != "State" {
      state = $1
      pid = 0
      row = $0
      if (sub(/^.* owner:/, "", row)) pid = row + 0
      else if (/ ino:[1-9]/) pid = -1 # the owner is not visible to this user
      key = id " " pid
      sockets[key]++
      if (state == "CLOSE-WAIT") waiting[key]++
    }
    match($0, /skmem:\([^()]*\)/) {
      count = split(substr($0, RSTART + 7, RLENGTH - 8), part, ",")
      for (i = 1; i <= count; i++) {
        if (part[i] ~ /^r[0-9]/) {
          unread[key] += substr(part[i], 2)
          bytes[key] += substr(part[i], 2)
        }
        if (part[i] ~ /^w[0-9]/) {
          unsent[key] += substr(part[i], 2)
          bytes[key] += substr(part[i], 2)
        }
        if (part[i] ~ /^f[0-9]/) bytes[key] += substr(part[i], 2)
      }
    }
    END {
      for (threshold = 1; ; threshold *= 2) {
        count = 0
        for (key in bytes) {
          if (bytes[key] >= threshold) count++
        }
        if (count <= 30) break
      }
      for (key in bytes) {
        if (bytes[key] >= threshold) {
          printf "holds %s %d %.0f %.0f %.0f %d\n", key, sockets[key], bytes[key], unread[key], unsent[key],
            waiting[key]
        }
      }
    }'
) || exit 0
printf '\n%s\n' "$holders"
files=
# shellcheck disable=SC2086 # split into words on purpose
set -- $holders
while [ "${1-}" = barred ]; do shift 2; done
# holds NAMESPACE PID SOCKETS BYTES UNREAD UNSENT CLOSE_WAIT
while [ $# -ge 8 ]; do
  pid=$3
  files="$files /proc/$pid/stat /proc/$pid/cgroup"
  shift 8
done
# shellcheck disable=SC2086 # split into words on purpose
grep -sH '' $files /dev/null
:
