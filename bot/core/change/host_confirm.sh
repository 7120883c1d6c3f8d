# Confirms an applied change: cancels the automatic rollback, then runs the steps that make it persistent.

# Confirms the change if it is still verified, prints the answer and exits.
main() {
  require_tools timeout od tr dd date mv sleep id
  lock "$WAIT" || refuse_busy
  read_state || answer 12 seen absent 0
  case $STATE in applied | confirmed) ;; *) answer 12 seen "$STATE" "$STATE_TIME" ;; esac
  if ! POST; then
    [ -z "$CHECK_NOT_STARTED" ] || refuse unread 'the host could not be read: it cannot start a process'
    answer 14 unverified
  fi
  [ "$STATE" = confirmed ] || write_state confirmed || refuse_ledger_error
  cancel_rollback
  LASTING && retry "$SETTLE" LASTS
  # A power cut must not undo what is reported as done. A path that does not exist is skipped.
  set +f
  sync_ledger /etc/sysctl.d/zz-netdiag-*.conf /etc/sysctl.d /etc/modules-load.d/zz-netdiag-*.conf /etc/modules-load.d
  set -f
  answer 0 confirmed
}
