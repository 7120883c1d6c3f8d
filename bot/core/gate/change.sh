# The gate's additions to the change library. The automatic rollback carries them too.

# Logs the outcome of a rollback to syslog, and returns the status.
# Arguments: state, status of the write.
on_state_written() {
  case $1 in
    reverted | failed) outcome='rolled back' ;;
    unrestored) outcome='not rolled back' ;;
    *) return "$2" ;;
  esac
  timeout -s KILL 5 logger -t netdiag-gate -p authpriv.notice -- "change $ID: $outcome" >/dev/null 2>&1 8>&- 9>&-
  return "$2"
}
