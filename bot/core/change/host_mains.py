"""Holds the main functions of the host programs: apply, confirm, inquire, and revert if nobody confirms.

Each is the `main` of a program that also contains the functions of `bot.core.change.host_functions` and those of the
change.

The undo has to work on a host where nothing can be written any more, so it needs no file: the automatic revert has its
whole text in memory, and what it writes down is for people. In the worst case the ledger says less than the host does.
"""

from bot.core.change.host_session import KILLED_AT_LOGOUT, SESSION, SPARE_USER
from bot.core.change.host_tools import PROGRAM_TOOLS

APPLY = rf"""{SESSION}
# outlive: make sure that the processes we start from now on survive the end of this session.
outlive() {{
  in_session || return 0
  leave_session "netdiag-$ID.scope" || ! killed_at_logout ||
    refuse unarmed "{KILLED_AT_LOGOUT}: {SPARE_USER.format(user="$WHO")}"
}}

TOOLS='{" ".join(PROGRAM_TOOLS)}'
"""
APPLY += r"""
# arm: start the automatic revert. It gets its text and not the name of a file, which may be gone when it is needed. It
# says who it is as soon as it waits.
arm() {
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
"""

CONFIRM = r"""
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
"""

INQUIRE = r"""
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
"""

DEADMAN = r"""
# revive: a shell that cannot start a process ends. While the process table is full, begin again in this very process,
# once a second.
revive() {
  [ -z "$OVER" ] || { unlock; exit; }
  uptime
  began=$UP
  while [ "$UP" = "$began" ]; do uptime; done
  export NETDIAG_UNDO="$TEXT"
  exec "$SH" -c 'eval "$NETDIAG_UNDO"' "$E/undo" again
}

# was_old: the host reads as before the change, and not as after it.
was_old() { PRE && ! POST; }

by_hand() {
  lock 60 || { echo "another change is at work: $LOCK is held"; exit 1; }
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
    # The automatic revert tries again if it is still to come.
    armed || put unrestored
  fi
  echo unrestored
  printf '%s' "$AMISS" | tr -cd '\012\040-\176' >&2
  exit 1
}

# Run by itself unless confirmed in time; by hand: sh undo now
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
  until lock 60; do :; done
  # The program was at work until now: the time to confirm begins when it ends.
  if [ -n "$WAITED" ]; then unlock; sleep "$WITHIN"; until lock 60; do :; done; fi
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
"""
