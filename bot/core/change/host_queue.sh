# Gives rollbacks priority for the lock. A waiting rollback has a ticket, and nobody who came later takes the lock.
# Once it has waited for $TURN seconds, a holder that has had the lock for as long must give way.
# shellcheck disable=SC2034 # read by other parts of the program: AHEAD

RANK= TICKET= TURN_END= MAX_HOLD= ACTED=

# join_queue: create or refresh this rollback's ticket, "RANK DUE REFRESHED PID START BOOT". The lowest rank is first.
join_queue() {
  self
  uptime
  [ -n "$TICKET" ] || TICKET=$LOCK.waits.${ME%% *} DUE=$((UP + TURN)) RANK=${RANK:-$UP}
  # The file is not truncated, so that nobody finds it empty.
  { printf '%s\n' "$RANK $DUE $UP $ME" 1<>"$TICKET"; } 2>/dev/null
  [ "$UP" -lt "$DUE" ] || interrupt_step
}

leave_queue() { [ -z "$TICKET" ] || rm -f "$TICKET" 2>/dev/null; TICKET=; }

# read_queue: set AHEAD if a rollback must get the lock before this program, and PRESSING if one has waited too long.
read_queue() {
  AHEAD= PRESSING=
  uptime
  set +f; set -- "$LOCK".waits.*; set -f
  for ticket in "$@"; do
    [ "$ticket" != "$TICKET" ] && { read -r rank due refreshed waiter <"$ticket"; } 2>/dev/null || continue
    alive "$waiter" || { rm -f "$ticket" 2>/dev/null; continue; }
    # A rollback that was suspended, with Ctrl-Z for example, must not block the others.
    [ $((UP - refreshed)) -le 10 ] || continue
    [ -n "$RANK" ] && [ "$RANK" -le "$rank" ] || AHEAD=yes
    [ "$UP" -lt "$due" ] || PRESSING=yes
  done
}

first_in_queue() { read_queue; [ -z "$AHEAD" ]; }

# offer_interruption: name this process as the one that a waiting rollback kills to end the holder's turn.
offer_interruption() {
  [ -n "$TURN_END" ] || return 0
  self
  { printf '%s\n' "$TURN_END $ME" >"$LOCK.step"; } 2>/dev/null
}

interrupt_step() {
  { read -r step_turn_end step_process <"$LOCK.step"; } 2>/dev/null || return 0
  [ "$UP" -ge "$step_turn_end" ] && alive "$step_process" || return 0
  kill -s KILL -- "-${step_process%% *}" 2>/dev/null || kill -s KILL "${step_process%% *}" 2>/dev/null
}

# keep_turn: return only if this program may keep the lock. The gate sets MAX_HOLD, the seconds after its turn for
# which it may do so while no rollback is waiting.
keep_turn() {
  uptime
  [ -n "$TURN_END" ] && [ "$UP" -ge "$TURN_END" ] || return 0
  read_queue
  [ -z "$PRESSING" ] || give_way 'a rollback needs the lock'
  [ -z "$MAX_HOLD" ] || [ "$UP" -lt $((TURN_END + MAX_HOLD)) ] || give_way 'the request held the lock for too long'
}

# give_way WHY: end the program. Those that may have changed the host replace this function.
give_way() { refuse busy "$1"; }
