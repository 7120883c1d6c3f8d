# Reports the state of a change from the ledger and from the host.

main() {
  need timeout od tr dd date mkdir mv rm sleep id
  lock "$WAIT" || busy
  if recall; then
    case $STATE in
      # We hold the lock, so its program is over: what had not begun never will.
      none | intent) put void ;;
      # What a step started goes on until the next boot at most.
      underway) signed || STATE=begun ;;
    esac
  elif signed; then
    # The ledger is gone, but not what this change did.
    STATE=begun AT=0
  else
    # A program that is still under way must find the change as seen.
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
