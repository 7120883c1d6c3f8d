# Rolls a change back, automatically if it is not confirmed in time, or manually with `sh undo now`.
# shellcheck disable=SC2034 # read by other parts of the program: RANK, TURN_END, UNDOING

# revive: a shell exits when fork fails. While the process table is full, re-exec the rollback in the same process
# once a second.
revive() {
  [ -z "$OVER" ] || { unlock; exit; }
  uptime
  began=$UP
  while [ "$UP" = "$began" ]; do uptime; done
  export NETDIAG_UNDO="$TEXT"
  # shellcheck disable=SC2016 # this is code for another program
  exec "$SH" -c 'eval "$NETDIAG_UNDO"' "$E/undo" again
}

# give_way: start again at the end of the queue, through `revive`. Otherwise, two slow rollbacks could interrupt each
# other forever, so the third interruption is final.
give_way() {
  export NETDIAG_INTERRUPTIONS=$((${NETDIAG_INTERRUPTIONS:-0} + 1))
  if [ "$NETDIAG_INTERRUPTIONS" -lt 3 ]; then unlock; else put unrestored; OVER=yes; fi
  exit
}

# applying: succeed if the program that armed this rollback is still running its steps.
applying() {
  alive "${NETDIAG_APPLIER:-}" || return 1
  recall || STATE=none
  case $STATE in none | intent | begun) ;; *) return 1 ;; esac
}

# was_old: succeed if the preconditions hold and the postconditions do not.
was_old() { PRE && ! POST; }

by_hand() {
  # An administrator goes first, and is never interrupted.
  RANK=0
  lock 60 || { leave_queue; echo "another change is in progress: $LOCK is held"; exit 1; }
  TURN_END=
  trap unlock EXIT
  recall
  case $STATE in intent | void | stale) echo 'nothing to undo'; exit 0 ;; esac
  if was_old; then echo 'nothing to undo'; exit 0; fi
  if [ -z "$REVERSIBLE" ]; then
    AMISS='this change cannot be undone
'
  elif take_back; then
    put reverted; disarm
    echo reverted; exit 0
  else
    # A pending automatic rollback will try again.
    armed || put unrestored
  fi
  echo unrestored
  printf '%s' "$AMISS" | tr -cd '\012\040-\176' >&2
  exit 1
}

# Runs automatically unless the change is confirmed in time. To run it manually: sh undo now
main() {
  UNDOING=yes OVER= TEXT=${NETDIAG_UNDO:-}
  unset NETDIAG_UNDO
  [ "${1:-}" != now ] || by_hand
  trap revive EXIT
  if [ "${1:-}" != again ]; then
    { true <"$LOCK"; } 2>/dev/null && exec 8<"$LOCK"
    self
    printf '%s\n' "$ME" >"$E/deadman" && printf '%s\n' "$ME"
    exec >/dev/null
    sleep "$WITHIN"
  fi
  if applying; then
    while applying; do sleep 1; done
    # The change could not be confirmed until now, so the confirmation timeout starts again.
    sleep "$WITHIN"
  fi
  until lock 60; do :; done
  recall || STATE=none
  case $STATE in
    intent) put failed ;;
    none) was_old || undo ;;
    begun | applied) undo ;;
  esac
  { printf '%s' "$P" >"$E/log"; } 2>/dev/null
  OVER=yes
}

undo() { if restore; then put reverted; else put unrestored; fi; }
