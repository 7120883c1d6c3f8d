# Reports the state of a change from the ledger and from the host.

main() {
  need timeout od tr dd date mkdir mv rm sleep id
  lock "$WAIT" || busy
  if recall; then
    case $STATE in
      # We hold the lock, so the change's program has exited and can no longer start it.
      none | intent) put void ;;
      # Nothing that a step started survives a reboot.
      underway) signed || STATE=begun ;;
    esac
  elif signed; then
    # The ledger was lost, but the lock file shows that this change was started.
    STATE=begun AT=0
  else
    # Record the change as void, so that a delayed program refuses to apply it.
    STATE=absent AT=0
    enter void
    flush
  fi
  armed && tell armed yes || tell armed no
  PRE
  POST
  LASTS
  answer 0 told "$STATE" "$AT"
}
