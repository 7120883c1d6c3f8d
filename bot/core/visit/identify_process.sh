# Functions that tell whose a process is. Its name proves nothing, because it can choose any.

# Sets $process_parent, $process_uid, $process_euid and $process_gid.
# Arguments: pid or "self".
# shellcheck disable=SC2034 # read by the probes: process_parent
read_process_ids() {
  process_parent='' process_uid='' process_euid='' process_gid=''
  while read -r status_key status_real status_effective _; do
    case $status_key in
      PPid:) process_parent=$status_real ;;
      Uid:) process_uid=$status_real process_euid=$status_effective ;;
      Gid:)
        process_gid=$status_real
        return 0
        ;;
    esac
  done <"/proc/$1/status"
  return 1
} 2>/dev/null

# Succeeds if a process runs a setuid or setgid program.
# Anybody can start a setuid program such as sudo, under a name and with arguments of their choice.
# Arguments: pid.
is_setuid() { [ -u "/proc/$1/exe" ] || [ -g "/proc/$1/exe" ]; }

# Succeeds if it could configure that one.
# Arguments: pid, pid of the first process in a network namespace.
may_manage_network() {
  # Processes in one namespace share its /proc/PID/net files, and comparing those needs no privileges.
  [ "/proc/$1/net/dev" -ef "/proc/$2/net/dev" ] && ! is_setuid "$1" && read_process_ids "$2" || return
  namespace_uid=$process_uid
  read_process_ids "$1" || return
  case $process_uid in 0 | "$namespace_uid") return 0 ;; esac
  # Bit 12 of CapEff is CAP_NET_ADMIN.
  [ "/proc/$1/ns/user" -ef /proc/self/ns/user ] && grep -qE '^CapEff:.*[13579bdf]...$' "/proc/$1/status"
}
