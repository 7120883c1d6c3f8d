# Prints the services with their processes.

# shellcheck disable=SC2086 # split into words on purpose
set -f
set -- $PLAN
set +f
manager=$1
shift
case $manager in
  systemd)
    systemctl --no-pager show '*.service' '*.socket' -p Id -p ActiveState -p MainPID -p InvocationID \
      -p ActiveEnterTimestampMonotonic -p CanReload -p Listen -p Backlog -p Triggers -p Accept \
      -p Type -p KillMode -p RefuseManualStart -p RefuseManualStop -p NRestarts 2>/dev/null || echo unread
    echo
    echo ---
    grep -sHE '^(0:|[0-9]+:name=systemd):.*\.service' /proc/[0-9]*/cgroup | grep -v ':/user\.slice/'
    ;;
  sysv | openrc)
    services=$(list_pid_files)
    if [ -n "$services" ]; then
      printf '%s\n---\n' "$services"
      list_processes
    else
      echo ---
    fi
    ;;
esac
[ $# != 4 ] || print_ssh_route "$@" 2>/dev/null
:
