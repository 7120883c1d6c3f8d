# Applies a change: checks the preconditions, arms the automatic rollback, runs the steps and verifies the result.

# arm: start the automatic revert. It gets its text and not the name of a file, which may be gone when it is needed. It
# says who it is as soon as it waits.
arm() {
  # shellcheck disable=SC2016 # this is code for another program
  DEADMAN=$(NETDIAG_UNDO=$UNDO setsid "$SH" -c 'eval "$NETDIAG_UNDO"' "$E/undo" \
    </dev/null 2>/dev/null 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&- &)
  [ -n "$DEADMAN" ] || { put void; refuse unarmed 'the automatic revert could not be started'; }
}

# failed WHY: a reversible change is taken back at once; either way the host says what state it is in. An irreversible
# step that has not ended has not failed: what it started may go on, and the host's state will tell.
failed() {
  if [ -n "$REVERSIBLE" ]; then
    if restore; then put failed; disarm; answer 13 failed "$1" restored; fi
    put unrestored
  else
    if [ -n "$OVERDUE" ]; then put underway; answer 15 underway "$STEP"; fi
    put unrestored
    eventually 1 PRE
  fi
  answer 13 failed "$1" unrestored
}

main() {
  # shellcheck disable=SC2086 # split into words on purpose
  need $TOOLS $REVERSIBLE
  lock "$WAIT" || busy
  clock
  if recall; then answer 12 seen "$STATE" "$AT"; fi
  if signed; then answer 12 seen begun 0; fi
  if ! PRE; then
    [ -z "$UNREAD" ] || refuse unread 'the host could not be read: it cannot start a process'
    enter stale
    flush
    answer 10 stale
  fi
  [ -z "$REVERSIBLE" ] || outlive
  enter intent
  [ -z "$REVERSIBLE" ] || arm
  # The machine may have slept while it was read.
  now
  [ "$NOW" -le "$NOT_AFTER" ] || { put void; refuse late 'the deadline passed while the host was read'; }
  put begun || unwritten
  flush
  sign
  STEPS || failed step
  eventually "$SETTLE" POST || failed verify
  put applied || failed ledger
  answer 0 applied
}
