# Applies a change: checks the preconditions, arms the automatic rollback, runs the steps and verifies the result.

# arm: start the automatic rollback. It gets its script as text, because the file may be gone by the time it is needed.
# It prints its process identity once it is waiting.
arm() {
  self
  # shellcheck disable=SC2016 # this is code for another program
  DEADMAN=$(NETDIAG_UNDO=$UNDO NETDIAG_APPLIER=$ME setsid "$SH" -c 'eval "$NETDIAG_UNDO"' "$E/undo" \
    </dev/null 2>/dev/null 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&- &)
  [ -n "$DEADMAN" ] || { put void; refuse unarmed 'the automatic revert could not be started'; }
}

# failed WHY: roll back a reversible change at once, and report the host's state. An irreversible step that timed out
# has not necessarily failed: what it started may still be running, so the host's state decides later.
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

# give_way WHY: a reversible change is left to its automatic rollback, and the host's state decides about any other.
give_way() {
  recall || refuse busy "$1"
  [ -n "$REVERSIBLE" ] || [ "$STATE $ACTED" != 'begun 137' ] || put underway
  answer 15 underway $((UP - TURN_END + TURN))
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
  # The host may have been suspended during the checks.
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
