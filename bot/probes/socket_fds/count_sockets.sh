# Prints the sockets of each process, then the files that describe these processes.
# shellcheck disable=SC2086 # split into words on purpose

has_ss=
! command -v ss >/dev/null || has_ss=yes
prepare_unprivileged
# shellcheck disable=SC2154 # set by prepare_unprivileged
found=$(printf '%s\n' "$PLAN" | LIST_DESCRIPTORS=$LIST_DESCRIPTORS \
  awk -v has_ss="$has_ss" -v unprivileged="$unprivileged" \
  -v shown="$MAX_SHOWN" -v large="$LARGE" -v crowd="$HUGE" "$COUNT_SOCKETS") || exit
printf '%s\n\n' "$found"
files= links=
set -- $found
while [ $# -gt 0 ]; do
  case $1 in
    holds)
      pid=$2
      files="$files /proc/$pid/stat /proc/$pid/limits /proc/$pid/cgroup"
      links="$links /proc/$pid/ns/net /proc/$pid/fd"
      ;;
    closed) # a count, then up to three pids
      for pid in "$3" "$4" "$5"; do case $pid in [0-9]*) files="$files /proc/$pid/stat" ;; *) break ;; esac done ;;
  esac
  shift
done
[ -n "$files" ] || exit 0
grep -sHE "$STAT_LINES"'|^(Max open files|0:|[0-9]+:[^:]*(name=systemd|memory|pids|cpu))' $files
echo
[ -z "$links" ] || ls -ldn $links
:
