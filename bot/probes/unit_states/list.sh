# Prints the state of every service and socket unit that systemd has loaded, and the names of all unit files.
#
# Without systemd, it continues with the script of `units`. As a separate probe, that would query systemd a second time.

if [ -d /run/systemd/system ]; then
  systemctl --no-pager --all show '*.service' '*.socket' -p Id -p LoadState -p ActiveState -p SubState -p Result \
    -p NRestarts -p Type -p StateChangeTimestampMonotonic -p Names -p "$STOP_PROPERTIES" || exit
  # systemd unloads a stopped unit that nothing refers to. `systemctl list-unit-files` would take much longer.
  printf '\nUnitFiles='
  for file in /etc/systemd/system/* /usr/local/lib/systemd/system/* /usr/lib/systemd/system/* /lib/systemd/system/* \
    /run/systemd/generator*/*; do
    case $file in *@.* | *[!A-Za-z0-9:_./@\\-]*) ;; *.service | *.socket) printf '%s ' "${file##*/}" ;; esac
  done
  echo
  exit
fi
PLAN=$(eval "$FIND_MANAGER")
PLAN=${PLAN#services:}
echo "manager $PLAN"
