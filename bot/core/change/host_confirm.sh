# Confirms an applied change: cancels the automatic rollback, then runs the steps that make it persistent.

main() {
  need timeout od tr dd date mv sleep id
  lock "$WAIT" || busy
  recall || answer 12 seen absent 0
  case $STATE in applied | confirmed) ;; *) answer 12 seen "$STATE" "$AT" ;; esac
  if ! POST; then
    [ -z "$UNREAD" ] || refuse unread 'the host could not be read: it cannot start a process'
    answer 14 unverified
  fi
  [ "$STATE" = confirmed ] || put confirmed || unwritten
  disarm
  LASTING && eventually "$SETTLE" LASTS
  answer 0 confirmed
}
