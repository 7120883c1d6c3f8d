PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C
export PATH LC_ALL
unset ENV BASH_ENV CDPATH GREP_OPTIONS POSIXLY_CORRECT IFS SIZES sized
exec 3>&1 </dev/null 2>/dev/null
eval "$lib"
watched() { # seconds script: where there is no timeout(1), or busybox's, which keeps the pipes open for another second
  own=; ! command -v setsid >/dev/null || own=setsid
  $own sh -c "$2" 3>&- & child=$!
  (
    exec >/dev/null 2>&1 3>&- 4>&- 5>&- 6>&-
    trap 'kill "$nap"; exit' TERM
    sleep "$1" & nap=$!; wait "$nap"
    kill -TERM "${own:+-}$child"; sleep 1; kill -KILL "${own:+-}$child"
  ) & dog=$!
  wait "$child"; ended=$?
  { kill -TERM "$dog"; [ -z "$own" ] || kill -KILL "-$child"; } 2>/dev/null
  return "$ended"
}
likely() { # whether timeout(1) is GNU's, as far as files tell; otherwise it has to be asked
  # a shell that is known to take its tools from PATH: busybox's prefers its own
  [ /proc/self/exe -ef /bin/dash ] || [ /proc/self/exe -ef /bin/bash ] || return
  IFS=:; set -- $PATH; unset IFS
  for at in "$@"; do [ ! -x "$at/timeout" ] || break; done
  at=$at/timeout
  [ -f "$at" ] && [ -x "$at" ] && [ ! -L "$at" ] || return
  # busybox and its like are one file by many names
  for dir in "$@"; do
    for name in busybox toybox coreutils cat sh; do [ ! "$at" -ef "$dir/$name" ] || return; done
    [ ! /proc/self/exe -ef "$dir/busybox" ] || return
  done
}
sure() { # which it is, by its own word
  cap= guessed=
  case $(timeout --help) in *--kill-after*) cap='timeout -k 1' ;; esac
}
tray() { # seconds, bytes, what to ask
  # KILL: after TERM, timeout(1) waits for the shell only, and not for what ignores TERM below it. The program goes
  # through the environment, for bash reads a script from a pipe byte by byte.
  told=$( {
    echo "$mark" | {
      exec 5<&0 6>&4 4>&- 3>&-
      export lib asks reads steps="$tray_lib$3"
      set -- "$1" '
        read -r mark <&5; self=$$; exec 3>&1 5<&- </dev/null
        eval "$lib"; eval "$asks"; eval "$reads"; program=$steps; unset lib asks reads steps
        eval "$program"
        echo end >&6'
      if [ -n "$cap" ]; then exec timeout -s KILL "$1" sh -c "$2"; else watched "$1" "$2"; fi
    } | { # one byte more tells whether it was cut: of a line without an end, read would wait for the end
      head -c "$2" >&3
      line=; head -c 1 | if IFS= read -r line || [ -n "$line" ]; then echo over >&4; fi
    }
  } 4>&1 )
  told=$nl$told$nl
  case $told in *"${nl}over$nl"*) told= alone=yes ;; *"${nl}end$nl"*) ;; *) alone=yes ;; esac
  set -f; IFS=$nl
  for line in $told; do
    case $line in c\ *) [ ${#CARRY} -gt 64000 ] || CARRY=$CARRY${line#c }$nl ;; esac
  done
  set +f; unset IFS
}
complain() {
  n=0
  while [ $n -lt 6 ] && IFS= read -r line; do printf 'e %.400s\n' "$line"; line=; n=$(( n + 1 )); done
  [ -z "$line" ] || printf 'e %.400s\n' "$line"
  [ $n -lt 6 ] || exec cat >/dev/null
}
take() { # what a section said of itself: its status, the head of its standard error, and what it carries
  status= errors=; set -f; IFS=$nl
  for line in $said; do
    case $line in
      s\ *) status=${line#s } ;;
      e\ *) errors=$errors$nl${line#e } ;;
      *) [ ${#CARRY} -gt 64000 ] || CARRY=$CARRY$line$nl ;;
    esac
  done
  set +f; unset IFS
}
section() { # name sample seconds bytes
  case $told in *"${nl}done $1 $2$nl"*) return ;; esac
  case $failed in *" $1 "*) return ;; esac # no later sample mends that, and each may take its whole time
  [ -z "$guessed" ] || sure
  [ -z "$asks" ] || { eval "$asks$reads"; asks= reads=; }
  [ -z "$spaces" ] || { namespaces "$self"; spaces=; }
  eval "AWK=\${awk_$1-} FILES=\${files_$1-} SKIPS=\${skips_$1-} MORE=\${more_$1-} script=\$ask_$1"
  [ -z "$AWK" ] || { AWK="$awk_lib$AWK END { start(); $1(); alone() }"; script=$gather_alone$nl$script; }
  now; printf '\n%s+ %s %s %s\n' "$mark" "$1" "$2" "$up"
  export SAMPLE="$2" CARRY AWK FILES SKIPS MORE
  said=$( { { {
    if [ -n "$cap" ]; then $cap "$3" sh -c "$script" 3>&-; else watched "$3" "$script"; fi
    printf 's %s\n' "$?" >&4; } 2>&5 5>&- | head -c "$4" >&3; } 5>&1 | complain; } 4>&1 )
  take
  now; printf '\n%s- %s %s %s %s%s\n%s=\n' "$mark" "$1" "$2" "$up" "${status:-lost}" "$errors" "$mark"
  [ "$status" = 0 ] || failed="$failed$1 "
}
as_root() { [ "$uid" != 0 ] || section "$@"; }
pause() { [ -z "$alone" ] || wait_until "$@"; }
CARRY= alone= told= failed=' '
while read -r key value euid rest; do
  case $key in Pid:) self=$value ;; Uid:) uid=$euid; break ;; esac
done </proc/self/status
export VISIT="$self"
renice -n 19 -p "$self" >&2
if likely; then cap='timeout -k 1' guessed=yes; else sure; fi
