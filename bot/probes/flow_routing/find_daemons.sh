# Queries the host's routing daemons, lists their processes, and finds those that are configured but not running.
# shellcheck disable=SC2154 # set by other parts of the program: flow_to, of_directory, of_entry

case ${flow_to:-} in
  '' | *[!0-9A-Fa-f.:]*)
    echo unasked
    exit 0
    ;;
esac

# Runs a script as the owner of a daemon's socket.
# Unlike `run_as_owner`, this keeps uid 0 for a socket that only root can replace, because root may run the daemon.
# Arguments: control socket, script.
query_as_owner() (
  control_socket=$1 query_script=$2
  [ -S "$control_socket" ] && enter_parent "$control_socket" || exit 0
  case $of_directory,$of_entry in
    0:d????-??-?,*:s*) user=${of_entry%%:*} ;;
    0:*) user=$NOBODY ;;
    *) user=${of_directory%%:*} ;;
  esac
  cd / && run_as "$user" "$UNUSED_GROUP" host "$query_script" "$control_socket" "$flow_to" </dev/null
)

# Succeeds if a daemon is running. One in another network namespace does not supply this host's routes.
# Arguments: daemon.
has_process() {
  # shellcheck disable=SC2013 # the paths consist of fixed words and numbers
  for comm in $(grep -lsx "$1" /proc/[0-9]*/comm); do
    [ ! "${comm%/comm}/ns/net" -ef /proc/self/ns/net ] || return 0
  done
  return 1
}

# Prints "process DAEMON" if it is running, or "stopped DAEMON" if it is only configured.
# Arguments: daemon, pattern of a line that enables it, configuration files.
report_state() {
  daemon=$1 pattern=$2
  shift 2
  if has_process "$daemon"; then
    echo "process $daemon"
    return
  fi
  for file in "$@"; do
    [ -e "$file" ] || continue
    may_read configuration || return 0
    # shellcheck disable=SC2016 # this is code for another shell
    if run_as_owner "$file" 'with_file "$1" grep -qE "$2"' "$pattern" >/dev/null; then
      echo "stopped $daemon"
      return
    fi
  done
}

echo asked
for socket in /run/bird/bird.ctl /run/bird.ctl; do query_as_owner "$socket" "$QUERY_BIRD"; done
for socket in /run/frr/zebra.vty /run/frr/bgpd.vty /run/frr/ospfd.vty; do
  if [ -S "$socket" ]; then
    query_as_owner "$socket" "$QUERY_FRR"
    break
  fi
done
report_state bird '^[[:space:]]*protocol[[:space:]]+(bgp|ospf)' /etc/bird/bird.conf /etc/bird.conf
report_state bgpd '^router bgp' /etc/frr/frr.conf /etc/frr/bgpd.conf
report_state ospfd '^router ospf' /etc/frr/frr.conf /etc/frr/ospfd.conf
# zebra has no sessions, so only its absence matters.
has_process zebra || report_state zebra '^router (bgp|ospf)' /etc/frr/frr.conf /etc/frr/bgpd.conf /etc/frr/ospfd.conf
exit 0
