# Sets up a visit, and defines how the batch and a single section are run under their limits.
# shellcheck disable=SC2154 # set by other parts of the program: mark, batch_lib, nl, up, sent and sent_*

PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C
# A minimal RHEL 8 has no python3, only the interpreter of its own tools.
HOST_PYTHON=/usr/libexec/platform-python
if command -v python3 >/dev/null || [ ! -x "$HOST_PYTHON" ]; then
  HOST_PYTHON=python3
fi
export PATH LC_ALL HOST_PYTHON
unset ENV BASH_ENV CDPATH GREP_OPTIONS POSIXLY_CORRECT IFS SIZES ACTIVITY sized
exec 3>&1 </dev/null 2>/dev/null
eval "$sent_lib"

# Replaces any timeout(1) but GNU's: busybox's keeps the pipes open for another second, and that of uutils does not
# reliably kill the process group.
# Arguments: seconds, script.
run_with_watchdog() {
  session_command=
  ! command -v setsid >/dev/null || session_command=setsid
  $session_command sh -c "$2" 3>&- &
  child=$!
  (
    exec >/dev/null 2>&1 3>&- 4>&- 5>&- 6>&- 7>&-
    # The trap can run right after the fork, when the new process would still catch TERM.
    trap '[ $! = "$child" ] || kill -KILL $!; exit' TERM
    sleep "$1" &
    wait $!
    trap exit TERM
    kill -TERM "${session_command:+-}$child"
    sleep 1
    kill -KILL "${session_command:+-}$child"
  ) &
  watchdog=$!
  wait "$child"
  child_status=$?
  {
    kill -TERM "$watchdog"
    [ -z "$session_command" ] || kill -KILL "-$child"
  } 2>/dev/null
  return "$child_status"
}

# Runs all samples in one shell. Sets $completed to what it reported, and $alone if some sections may still have to run.
# Arguments: seconds, bytes, steps.
run_batch() {
  batch_seconds=$1 batch_bytes=$2 batch_steps=$3
  # The signal is KILL because after TERM, timeout(1) only waits for the shell, not for children that ignore TERM.
  # The program is passed in the environment because bash reads a script from a pipe one byte at a time.
  # The batch moves it to variables that are not exported, so that the tools that it starts do not inherit it.
  completed=$({ {
    echo "$mark" | {
      exec 5<&0 6>&4 4>&- 3>&-
      export files1 files2 files3 skips1 skips2 skips3 more1 more2 more3
      # shellcheck disable=SC2086,SC2163 # a list of names
      export $sent sent steps="$batch_lib$batch_steps"
      # shellcheck disable=SC2016 # this is code for another program
      batch_main='
        read -r mark <&5; self=$$; exec 3>&1 5<&- </dev/null
        for name in $sent; do eval "${name#sent_}=\$$name"; done
        eval "$lib"; program=$steps
        unset $sent sent lib steps
        eval "$program"
        echo end >&6'
      if [ -n "$timeout_command" ]; then
        timeout -s KILL "$batch_seconds" sh -c "$batch_main"
      else
        run_with_watchdog "$batch_seconds" "$batch_main"
      fi
    } | { # One more byte shows that the output was truncated. Without head, read would wait for a newline.
      head -c "$batch_bytes" >&3
      line=
      head -c 1 | if IFS= read -r line || [ -n "$line" ]; then echo over >&4; fi
    }
  } 7>&1 | collect_batch_errors >&3; } 4>&1)
  completed=$nl$completed$nl
  case $completed in
    *"${nl}over$nl"*) completed= alone=yes ;;
    *"${nl}end$nl"*) ;;
    *) alone=yes ;;
  esac
}

# Takes over the lines that the batch carried.
restore_carry() {
  restored=yes
  set -f
  IFS=$nl
  for line in $completed; do
    case $line in c\ *) [ ${#CARRY} -gt 64000 ] || CARRY=$CARRY${line#c }$nl ;; esac
  done
  set +f
  unset IFS
}

# Splits $report into a section's exit status, its stderr, the failures in it, and the lines that it carries.
parse_report() {
  status= errors= failures=
  set -f
  IFS=$nl
  for line in $report; do
    case $line in
      s\ *) status=${line#s } ;;
      e\ *) errors=$errors$nl${line#e } ;;
      f\ *) failures=$failures$nl${line#f } ;;
      *) [ ${#CARRY} -gt 64000 ] || CARRY=$CARRY$line$nl ;;
    esac
  done
  set +f
  unset IFS
}

# Runs one sample of one probe under its own limits, unless the batch completed it.
# Arguments: probe, sample, seconds, bytes.
section() {
  section_probe=$1 section_sample=$2 section_seconds=$(($3 * ${timeout_factor:-1})) section_bytes=$4
  case $completed in *"${nl}done $section_probe $section_sample$nl"*) return ;; esac
  case $failed in *" $section_probe "*) return ;; esac # the probe is already unknown, and each retry could time out
  [ -n "$restored" ] || restore_carry
  [ -z "$needs_namespaces" ] || {
    find_namespaces "$self"
    needs_namespaces=
  }
  eval "AWK=\${sent_awk_$section_probe-} FILES=\${files_$section_probe-} SKIPS=\${skips_$section_probe-}"
  eval "MORE=\${more_$section_probe-} script=\$sent_ask_$section_probe"
  [ -z "$AWK" ] || {
    AWK="$sent_awk_lib$AWK END { require_files(); start(); $section_probe(); alone() }"
    script=$sent_gather_alone$nl$script
  }
  now
  printf '\n%s+ %s %s %s\n' "$mark" "$section_probe" "$section_sample" "$up"
  export SAMPLE="$section_sample" UNPRIVILEGED="$sent_UNPRIVILEGED" CARRY AWK FILES SKIPS MORE
  report=$({ { {
    if [ -n "$timeout_command" ]; then
      $timeout_command "$section_seconds" sh -c "$script" 3>&-
    else
      run_with_watchdog "$section_seconds" "$script"
    fi
    printf 's %s\n' "$?" >&4
  } 2>&5 5>&- | head -c "$section_bytes" >&3; } 5>&1 | tag_stderr; } 4>&1)
  parse_report
  [ "$status" = 0 ] || name_missing_package
  now
  printf '\n%s- %s %s %s %s%s\n%s=\n' "$mark" "$section_probe" "$section_sample" "$up" "${status:-lost}" "$errors" "$mark"
  if [ "$status" != 0 ]; then
    failed="$failed$section_probe "
  elif [ -n "$failures" ]; then
    errors=$failures
    case $sent_strict in *" $section_probe "*) print_tool_errors "$section_probe $section_sample" ;; esac
  fi
}

# Calls wait_until with its arguments if sections are running outside the batch.
pause() { [ -z "$alone" ] || wait_until "$@"; }
CARRY= restored= alone= completed= failed=' '
# shellcheck disable=SC2034 # read by other parts of the program: uid
while read -r key value euid rest; do
  case $key in
    Pid:) self=$value ;;
    Uid:)
      uid=$euid
      break
      ;;
  esac
done </proc/self/status
export VISIT="$self"
renice -n 19 -p "$self" >&2
case $(timeout --version) in
  "timeout (GNU coreutils)"*) timeout_command='timeout -k 1' ;;
  *) timeout_command= ;;
esac
