# Functions that all change programs share: the lock, the ledger, checks, steps and the framed answer.
# shellcheck disable=SC2034 # read by other parts of the program: STATE, AT, UNREAD, OVERDUE

umask 077
set -f
unset IFS
export LC_ALL LANG PATH
trap : HUP INT TERM PIPE
E="$LEDGER/$ID"
P= AMISS= UNREAD= UNDOING= BOOTED=
NL='
'

tell() { P="$P$*$NL"; }

# hex TEXT: set HEX to the first 2 KB of TEXT in hex, or to "-" if it is empty.
hex() {
  HEX=
  [ -z "$1" ] || HEX=$(printf '%s' "$1" | od -An -v -tx1 -N 2048 | tr -d ' \n')
  HEX=${HEX:--}
}

# answer EXIT WORD...: print the framed answer and exit.
answer() {
  code=$1; shift
  tell_script_output
  tell result "$@"
  # Printing blocks for as long as the client does not read.
  exec 9>&-
  command -v flock >/dev/null 2>&1 || unlock
  printf 'netdiag-answer %s %s\n%snetdiag-end %s\n' "$NONCE" "${#P}" "$P" "$NONCE"
  exit "$code"
}

refuse() { hex "$2"; answer 11 refused "$1" "$HEX"; }

need() {
  for tool in "$@"; do
    command -v "$tool" >/dev/null 2>&1 || refuse tools "this host has no $tool command"
  done
  timeout -s KILL 5 sleep 0 >/dev/null 2>&1 || refuse tools 'this host has no timeout command that knows -s KILL'
}

# uptime: set UP to the seconds since boot. Unlike the wall clock, it never jumps.
uptime() { read -r UP rest </proc/uptime; UP=${UP%%.*}; }

# now: set NOW to the Unix time. The wall clock is read only once; uptime advances it afterwards.
now() {
  uptime
  [ -n "$BOOTED" ] || BOOTED=$(($(date +%s) - UP))
  NOW=$((BOOTED + UP))
}

# born PID: set BORN to the process's start time in clock ticks (stat field 22), or empty if it has exited.
born() {
  BORN=
  { read -r line <"/proc/$1/stat"; } 2>/dev/null || return 1
  # shellcheck disable=SC2086 # split into words on purpose
  set -- ${line##*) }
  [ "$1" = Z ] || BORN=${20}
}

# self: set ME to this process's identity, "PID START BOOT".
self() {
  read -r pid rest </proc/self/stat
  read -r boot </proc/sys/kernel/random/boot_id
  born "$pid"
  ME="$pid $BORN $boot"
}

# alive "PID START BOOT": succeed if that process is still running.
alive() {
  # shellcheck disable=SC2086 # split into words on purpose
  set -- $1
  read -r boot </proc/sys/kernel/random/boot_id
  [ "$#" = 3 ] && [ "$3" = "$boot" ] && born "$1" && [ "$BORN" = "$2" ]
}

# lock SECONDS: allow one change at a time on this host, and start this program's turn.
lock() {
  acquire "$1" || return 1
  leave_queue
  uptime
  TURN_END=$((UP + TURN))
}

# wait_for_lock: count down one of the `n` seconds, or fail if none is left.
wait_for_lock() {
  [ "$n" -gt 0 ] || return 1
  [ -z "$UNDOING" ] || join_queue
  n=$((n - 1)); sleep 1
}

# acquire SECONDS: flock is released when its process exits. Without flock, a symlink names the owner, and removing a
# stale one requires a second symlink. A rollback continues without the lock if nobody can acquire it.
acquire() {
  n=$1 idle=0
  if command -v flock >/dev/null 2>&1; then
    reach || { [ -n "$UNDOING" ] && return 0; unlockable; }
    until first_in_queue && flock -n 9; do
      wait_for_lock || { exec 9>&-; return 1; }
    done
    return 0
  fi
  [ -n "$UNDOING" ] || { true >>"$LOCK"; } 2>/dev/null || unlockable
  self
  until first_in_queue && ln -s "$ME" "$LOCK.owner" 2>/dev/null; do
    owner=$(readlink "$LOCK.owner")
    [ "$owner" != "$ME" ] || return 0
    if [ -n "$AHEAD" ] || alive "$owner"; then
      idle=0
    elif [ -n "$owner" ] && ln -s "$ME" "$LOCK.breaker" 2>/dev/null; then
      [ "$(readlink "$LOCK.owner")" != "$owner" ] || rm -f "$LOCK.owner"
      rm -f "$LOCK.breaker"
      continue
    else
      idle=$((idle + 1))
      [ -z "$UNDOING" ] || [ "$idle" -lt 5 ] || return 0
    fi
    wait_for_lock || return 1
  done
  [ -n "$UNDOING" ] || trap unlock EXIT
}

unlockable() { refuse lock "the lock $LOCK cannot be opened as uid $(id -u)"; }

# reach: open the lock file as descriptor 9. Falls back to read-only, then to descriptor 8 if the file was deleted.
reach() {
  if { true >>"$LOCK"; } 2>/dev/null; then exec 9>>"$LOCK"
  elif { true <"$LOCK"; } 2>/dev/null; then exec 9<"$LOCK"
  elif { true <&8; } 2>/dev/null; then exec 9<&8
  else return 1
  fi
}

unlock() {
  if [ -z "${ME:-}" ] || command -v flock >/dev/null 2>&1; then
    flock -u 9 2>/dev/null
    exec 9>&-
  elif [ "$(readlink "$LOCK.owner")" = "$ME" ]; then
    rm -f "$LOCK.owner"
  fi
}

# sign: append this change and its rollback process to the lock file, which lists the changes started since boot.
# That list is the fallback if the ledger is lost.
sign() { { printf '%s %s\n' "$ID" "${DEADMAN:--}" >>"$LOCK"; } 2>/dev/null; }

# signed: succeed if this change was started since boot. Sets LAST to the most recently started change.
signed() {
  found=1 LAST=
  { true <"$LOCK"; } 2>/dev/null || return 1
  while read -r begun rest; do
    LAST=$begun
    [ "$begun" != "$ID" ] || { found=0; DEADMAN=$rest; }
  done <"$LOCK"
  return "$found"
}

busy() {
  signed && [ "$LAST" = "$ID" ] && refuse busy 'the change is still under way on this host'
  refuse busy "another change is in progress on this host ($LOCK is held)"
}

# armed: succeed if the automatic rollback is still pending.
armed() {
  signed || DEADMAN=
  { read -r DEADMAN <"$E/deadman"; } 2>/dev/null
  alive "$DEADMAN"
}

# disarm: kill the rollback process, because it may be unable to read from the ledger that it is no longer needed.
disarm() { ! armed || kill -s KILL -- "-${DEADMAN%% *}" 2>/dev/null; }

clock() {
  now
  apart=$((NOW - BOT_NOW))
  [ "$apart" -le "$SKEW" ] && [ "$apart" -ge "-$SKEW" ] ||
    refuse clock "the host's clock is $apart s off the bot's (at most $SKEW s): fix its clock, then request the change again"
  [ "$NOW" -le "$NOT_AFTER" ] || refuse late "the program came $((NOW - NOT_AFTER)) s after its deadline"
}

# recall: set STATE and AT from the ledger; fail without an entry. STATE is "none" if a program died before writing it.
recall() {
  [ -d "$E" ] || return 1
  STATE=none AT=0
  { read -r STATE AT <"$E/state"; } 2>/dev/null || { STATE=none; AT=0; }
}

# write FILE TEXT: write and fsync a file of the ledger entry. On failure, WHY has the error.
write() { WHY=$(printf '%s' "$2" | dd of="$E/$1" conv=fsync 2>&1); }

# put STATE: atomically replace this change's state in the ledger.
put() {
  now
  WHY=$(exec 2>&1; printf '%s\n' "$1 $NOW" | dd of="$E/state.new" conv=fsync && exec mv -f "$E/state.new" "$E/state")
  report "$1" "$?"
}

# report STATE STATUS: return STATUS. The gate replaces this function, to log the state.
report() { return "$2"; }

# flush: sync the directories, because a new file can be lost in a power failure until its directory is on disk.
flush() { timeout -s KILL 10 sync "$E" "$LEDGER" >/dev/null 2>&1 9>&-; }

# enter STATE: create the ledger entry, writing its state last. An existing entry is left untouched.
enter() {
  WHY=$(exec 2>&1; [ -d "$LEDGER" ] || mkdir -p "$LEDGER"; exec mkdir "$E") || unwritten
  write change "$CHANGE" && write undo "$UNDO" && put "$1" || { rm -rf "$E"; unwritten; }
}

unwritten() { refuse ledger "the ledger $LEDGER cannot be written as uid $(id -u): ${WHY:-no space}"; }

# hear MARK: read up to the line "MARK WORD...". SAID gets the first 64 KB, whitespace collapsed, and END the words.
hear() {
  SAID= END=
  while IFS= read -r line; do
    case $line in "$1 "*) END=${line#* }; break ;; esac
    [ "${#SAID}" -ge 65536 ] || SAID="$SAID $line"
  done
  # shellcheck disable=SC2086 # split into words on purpose
  set -- $SAID
  SAID=$*
}

# is_planned_namespace PID: succeed unless the plan expects this process in another network namespace than descriptor 7.
is_planned_namespace() {
  case $NAMESPACES in *" /proc/$1/ns/net="*) ;; *) return 0 ;; esac
  opened=$(readlink /proc/self/fd/7)
  case "$NAMESPACES " in *" /proc/$1/ns/net=$opened "*) return 0 ;; esac
  echo "process $1 is no longer in the planned network namespace" >&2
  return 1
}

# launch SECONDS ARGV...: replace this subshell with a command of the plan. A process can change its network namespace
# after a check, so `nsenter -t PID -n` is run with a descriptor that was compared with the plan.
launch() {
  seconds=$1 entered=
  shift
  if [ "$1 ${2:-} ${4:-}" = 'nsenter -t -n' ]; then
    exec 7<"/proc/$3/ns/net" && is_planned_namespace "$3" || exit 1
    shift 4
    entered=yes
  elif [ "$1" = "$SCRIPT_COMMAND" ]; then
    shift
    launch_script "$seconds" "$@"
  fi
  case $1 in
    "$MAIN_PROCESS_COMMAND") set -- "$SH" -c "$SERVICE_FUNCTIONS"'print_main_process "$@"' sh "$2" "${3:-}" ;;
    "$TEST_CONFIG_COMMAND") set -- "$SH" -c "$SERVICE_FUNCTIONS$TEST_CONFIG" sh "$2" ;;
    "$TRAFFIC_COMMAND") set -- "$SH" -c "$WATCH_TRAFFIC" sh "$2" "$E/traffic" ;;
  esac
  [ -z "$entered" ] || set -- nsenter -n/proc/self/fd/7 "$@"
  permitted "$@" && exec_with_limit "$seconds" "$@"
}

# look ARGV...: run a read-only command. Sets FLAT (stdout), ERRORS (stderr) and STATUS (the exit status, or empty if
# it could not be started).
look() {
  read -r mark </proc/sys/kernel/random/uuid
  heard=$(
    {
      { (launch "$LOOK" "$@") </dev/null 2>&1 >&4 4>&- 8>&- 9>&-; printf '\n%s %s\n' "$mark" "$?"; } |
        { hear "$mark"; printf '\n%s %s %s\n' "$mark" "$END" "$SAID"; }
    } 4>&1 | { hear "$mark"; printf '%s\n%s' "$SAID" "$END"; }
  )
  FLAT=${heard%%"$NL"*} heard=${heard#*"$NL"}
  STATUS=${heard%% *} ERRORS=${heard#* }
}

# check KIND INDEX equals|differs EXPECTED ARGV...: pass if the command exits 0 and its output compares as requested.
# Output that equals EXPECTED is reported as "=". UNREAD is set if the command could not be started, which says nothing
# about the host's state.
check() {
  kind=$1 index=$2 compare=$3 expected=$4
  shift 4
  keep_turn
  look "$@"
  case $STATUS in '' | 125) UNREAD=yes ;; esac
  same=equals printed='=' errors=-
  # shellcheck disable=SC2268 # some shells misread a value such as ! or (
  [ "x$FLAT" = "x$expected" ] || { same=differs; hex "$FLAT"; printed=$HEX; }
  [ "$STATUS" = 0 ] || { hex "$ERRORS"; errors=$HEX; }
  holds=0
  [ "$STATUS" != 0 ] || [ "$same" != "$compare" ] || holds=1
  [ "$holds" = 1 ] || AMISS="$AMISS$* (exit ${STATUS:-?}): $FLAT$NL"
  tell look "$kind" "$index" "$holds" "${STATUS:-126}" "$printed" "$errors"
  [ "$holds" = 1 ]
}

# act KIND INDEX ARGV...: run one step. 4 KB are preallocated for its output, so that a full /run cannot make it fail.
# The output is reported only on failure. OVERDUE is set if the step timed out.
act() {
  kind=$1 index=$2 out=$LOCK.out OVERDUE= HEX=-
  shift 2
  keep_turn
  { printf '%4096s' '' >"$out"; } 2>/dev/null || { rm -f "$out" 2>/dev/null; out=/dev/null; }
  uptime
  started=$UP
  (
    # An irreversible step is not cut off half-way: only this subshell, which holds the lock for it, is killed.
    [ -n "$REVERSIBLE" ] || offer_interruption
    (
      [ -z "$REVERSIBLE" ] || offer_interruption
      umask 022
      launch "$STEP" "$@"
    ) </dev/null 1<>"$out" 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
    exit "$?"
  )
  ACTED=$?
  uptime
  [ "$ACTED" != 137 ] || [ $((UP - started)) -lt "$STEP" ] || OVERDUE=yes
  [ "$ACTED" = 0 ] || explain_failure "$1" "$(read_output_end)" "$kind-$index.out"
  [ "$out" = /dev/null ] || rm -f "$out" "$LOCK.step"
  tell "$kind" "$index" "$ACTED" "$HEX"
  [ "$ACTED" = 0 ] || keep_turn
  return "$ACTED"
}

# A daemon that a step has started inherits the output file, and can make it any size while we hold the lock.
read_output_end() { timeout -s KILL 5 tail -c 8192 "$out" 9>&- | tr -ds '\000' ' ' | tail -c 1024; }

# explain_failure PROGRAM OUTPUT FILE: set HEX to what is sent about a failed step. An init script or a configuration
# test passes on the daemon's own errors, which can contain secrets, so they stay in a file of the ledger entry.
explain_failure() {
  case "$1 $ACTED" in
    'service '* | 'rc-service '*) verdict= ;;
    "$TEST_CONFIG_COMMAND 1") verdict='the configuration test found an error, so the service was left running; ' ;;
    "$TEST_CONFIG_COMMAND "*) verdict='the configuration could not be tested, so the service was left running; ' ;;
    *) hex "$2"; return ;;
  esac
  if write "$3" "$2$NL"; then hex "${verdict}its output is in $E/$3 on the host"
  else hex "${verdict}its output could not be saved in $E on the host"
  fi
}

# permitted ARGV...: succeed if the command may run now. The gate replaces this function.
permitted() { :; }

# eventually N FUNCTION: try up to N times, a second apart; only the last attempt is reported.
eventually() {
  before=$P tries=$1
  until P=$before AMISS=; "$2"; do
    tries=$((tries - 1))
    [ "$tries" -gt 0 ] || return 1
    sleep 1
  done
}

# take_back: run the inverse steps if the target is unchanged, then verify that the preconditions hold again. The
# inverse may fail because there is nothing to undo, such as a route that was never added.
take_back() { AMISS=; SAME && if INVERSE; then eventually "$SETTLE" PRE; else PRE; fi; }

# restore: retry the rollback, because a shortage of memory, processes or disk space may be temporary.
restore() {
  left=5
  until take_back; do
    left=$((left - 1))
    [ "$left" -gt 0 ] || return 1
    sleep 1
  done
}
