# Prints the state of every service and socket unit that systemd has loaded, and the names of all unit files.
#
# Without systemd, it prints the services that start at boot, and continues with the script of `units`. As a separate
# probe, that would query systemd a second time.

if [ -d /run/systemd/system ]; then
  systemctl --no-pager --all show '*.service' '*.socket' -p Id -p LoadState -p ActiveState -p SubState -p Result \
    -p NRestarts -p Type -p StateChangeTimestampMonotonic -p Names -p Job -p "$STOP_PROPERTIES" || exit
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
printf 'manager %s' "$PLAN"
for file in /etc/rc[2-5].d/S[0-9][0-9]* /etc/runlevels/default/*; do
  name=${file##*/}
  case $name in *[!A-Za-z0-9:_.@-]*) ;; *) printf ' %s' "${name#S[0-9][0-9]}" ;; esac
done
echo
