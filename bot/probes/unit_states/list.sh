# Prints the state of every service and socket unit that systemd has loaded.
#
# Without systemd, it continues with the script of `units`. As a separate probe, that would query systemd a second time.

if [ -d /run/systemd/system ]; then
  systemctl --no-pager --all show '*.service' '*.socket' -p Id -p LoadState -p ActiveState -p SubState -p Result \
    -p ExecMainStatus -p NRestarts -p UnitFileState -p Type -p StateChangeTimestampMonotonic -p ExecMainCode
  exit
fi
PLAN=$(eval "$FIND_MANAGER")
PLAN=${PLAN#services:}
echo "manager $PLAN"
