# Reports how the host manages its services.

if [ -d /run/systemd/system ]; then
  systemctl --version | awk 'NR == 1 { print "systemd", $2 }'
  files=$(ss -ltnp | awk '{ while (match($0, /pid=[0-9]+/)) {
    print "/proc/" substr($0, RSTART + 4, RLENGTH - 4) "/cgroup"; $0 = substr($0, RSTART + RLENGTH) } }')
  # shellcheck disable=SC2086 # split into words on purpose
  units=$(cat $files </dev/null | awk -F/ '
    /system\.slice\/.*\.service$/ && $NF !~ /^systemd-/ && !seen[$NF]++ { print $NF }')
  for unit in $units; do
    [ "$(systemctl show -p CanReload -- "$unit")" != CanReload=no ] || printf 'no-reload %s\n' "$unit"
  done
fi 2>/dev/null
