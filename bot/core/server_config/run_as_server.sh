# Defines run_as_server, with which root starts a reader of a process's configuration.
# shellcheck disable=SC2154 # set by select_server and has_own_ids

# Sets $unit to the system service of a process, and succeeds if that is its main process.
# Arguments: pid.
find_own_unit() {
  unit=
  [ -d /run/systemd/system ] || return
  unit=$(sed -nE 's,^[^/]*(/[^/]*[.]slice)+/([A-Za-z0-9:_.@\\-]*[.]service)$,\2,p' "/proc/$1/cgroup" | head -n 1)
  [ -n "$unit" ] && [ "$(systemctl show -p MainPID -- "$unit")" = "MainPID=$1" ]
}

# Prints the main file in the ExecStart of the unit that a process leads. Its other arguments may be secret.
# Arguments: pid.
print_unit_config_path() {
  find_own_unit "$1" || return 0
  systemctl show -p ExecStart -- "$unit" | sed -nE "1s,.*[= ]($CONFIG_OPTION)[= ]([A-Za-z./][^ \$]*) .*,\\2,p"
}

# Prints a process's supplementary groups, each after a comma.
# Arguments: pid.
print_groups() {
  while read -r status_key numbers; do
    # shellcheck disable=SC2086 # one word for each number
    [ "$status_key" != Groups: ] || [ -z "$numbers" ] || printf ',%s' $numbers
  done <"/proc/$1/status"
}

# Like run_as_process, but with all groups of the process. Call select_server first. The script's arguments are the
# main file that its unit names and its hostname, where those matter.
# Arguments: pid, script.
run_as_server() (
  eval "$config_settings"
  unit_path='' hostname=''
  [ -z "$CONFIG_HIDES_ARGUMENTS" ] || unit_path=$(print_unit_config_path "$1")
  [ -z "$CONFIG_CONDITIONS" ] || hostname=$(nsenter -t "$1" -u uname -n || uname -n)
  case $hostname in -* | *[!A-Za-z0-9_.-]*) hostname=unusual ;; esac
  set -- "$1" "$config_settings$2" "$unit_path" "$hostname"
  # The groups are read twice, because a process can enter a setuid program at any time.
  groups=$(print_groups "$1")
  if [ -n "$groups" ] && has_own_ids "$1" && [ "$groups" = "$(print_groups "$1")" ]; then
    run_beside_process "$process_uid" "$process_gid$groups" "$@"
  else
    run_as_process "$@"
  fi
) 2>/dev/null
