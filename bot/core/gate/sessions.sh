# The installer's functions that end the sessions of the gate. An automatic rollback is a program of its own, and survives.
# shellcheck disable=SC2154 # set by the installer: account

# list_processes TEST: print the pids for which `TEST /proc/PID` succeeds. Containers may use the same names and uids.
list_processes() {
  for process in /proc/[0-9]*; do
    [ "$process/ns/pid" -ef /proc/self/ns/pid ] && [ "$process/root" -ef / ] || continue
    if { read -r name <"$process/comm" && "$1" "$process"; } 2>/dev/null; then echo "${process#/proc/}"; fi
  done
}

# Prints a field of a process's status file.
# Arguments: /proc/PID, field.
read_status() { awk -v field="$2:" '$1 == field { print $2; exit }' "$1/status" 2>/dev/null; }

# Succeeds for a gate, or a subshell that serves a request. Reads $name.
# Arguments: /proc/PID.
is_gate() {
  case $name in gate | *sh | busybox) ;; *) return 1 ;; esac
  [ -O "$1" ] && [ "$(read_status "$1" Uid)" = 0 ] || return # the first test starts no process
  command_line=$(tr '\0' ' ' <"$1/cmdline")
  for place in $PLACES; do
    case $command_line in *"sh $place/gate ") return 0 ;; esac
  done
  return 1
}

# Succeeds for a gate that has the change lock open, as descriptor 9.
# Arguments: /proc/PID.
is_changing() { is_gate "$1" && [ -e "$1/fd/9" ]; }

# Succeeds for an SSH connection of the user $uid.
# A connection can start new sessions without presenting its key again. The one that runs this installer is spared.
# Arguments: /proc/PID.
is_connection() {
  case $name in sshd*) ;; *) return 1 ;; esac
  [ "$(read_status "$1" Uid)" = "$uid" ] || return
  ancestor=$$
  while [ "${ancestor:-0}" != 0 ]; do
    [ "$1" != "/proc/$ancestor" ] || return 1
    ancestor=$(read_status "/proc/$ancestor" PPid)
  done
}

# Waits up to a minute until no gate is applying a change.
wait_for_changes() {
  seconds=60
  while [ $seconds -gt 0 ] && [ -n "$(list_processes is_changing)" ]; do
    sleep 1
    seconds=$((seconds - 1))
  done
}

# Kills the gates and their SSH connections.
# The gate catches other signals during a change, and it may fork while its processes are being listed.
end_sessions() {
  uid=$(printf '%s\n' "$account" | cut -d : -f 3)
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    pids=$(
      [ "${uid:-0}" = 0 ] || list_processes is_connection
      list_processes is_gate
    )
    [ -n "$pids" ] || return 0
    # shellcheck disable=SC2086 # split into words on purpose
    kill -s KILL $pids 2>/dev/null || :
  done
  sleep 1
  [ -z "$(list_processes is_gate)" ] || echo 'netdiag gate: warning: a session of the old gate is still running' >&2
}
