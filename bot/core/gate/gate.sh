# The gate: the only program that netdiag's SSH key can start. It reads one request per line. gate.awk checks the request
# against the owner's limits and translates it into calls of the functions below, which run only installed files.
# shellcheck disable=SC1090,SC1091,SC2034 # the files are found at run time, and they read the variables

gate_log() { # a syslog daemon that has stalled would block the request
  timeout -s KILL 2 logger -t netdiag-gate -p authpriv.notice -- "$1" </dev/null >/dev/null 2>&1
}
gate_refuse() { gate_log "refused: $1"; printf 'netdiag-refused %s\n' "$1"; exit 77; }
gate_trusts() { # path; succeeds if only root can write it and its directory
  # shellcheck disable=SC3067 # dash, bash and busybox have -O
  [ -O "$1" ] && [ -O "${1%/*}" ] && gate_open=$(find -L "$1" "${1%/*}" -prune -perm /022) && [ -z "$gate_open" ]
}
gate_check_ledger() { # a forged entry would be run as root; on the bot's own machine, the parent belongs to the bot
  [ -d "$LEDGER" ] && gate_path=$LEDGER || gate_path=${LEDGER%/*}
  [ ! -e "$gate_path" ] || gate_trusts "$gate_path" || gate_refuse "$gate_path and its parent must be writable only by root"
}
gate_run() { gate_file=$DIR/current/scripts/$1; shift; . "$gate_file"; }
gate_skip() { # probe, reason; reports that this probe failed, so that the rest of the visit stays useful
  now
  for sample in 1 3; do
    # shellcheck disable=SC2154 # set by the visit: mark, up
    printf '\n%s+ %s %s %s\n\n%s- %s %s %s 1\n%s\n%s=\n' "$mark" "$1" $sample "$up" "$mark" "$1" $sample "$up" "$2" "$mark"
  done
}
gate_probe() { # NAME.DIGEST
  if [ -f "$DIR/current/probes/$1" ]; then . "$DIR/current/probes/$1"
  elif [ -f "$DIR/previous/probes/$1" ]; then . "$DIR/previous/probes/$1"
  else gate_skip "${1%.*}" "this version is not installed: $REINSTALL"
  fi
}
gate_change() { # verb, settings, the functions that the rollback needs too, the other functions, lines to log
  # Each new ID leaves a ledger entry, so a flood of requests could fill the disk.
  [ -d "$LEDGER/$ID" ] || [ "$(find "$LEDGER/" -maxdepth 1 -mmin -60 2>/dev/null | wc -l)" -le "$MAX_PER_HOUR" ] ||
    gate_refuse "this host accepts at most $MAX_PER_HOUR changes per hour"
  gate_library="$2$(cat "$DIR/current/change")$gate_nl$3" && gate_rollback=$(cat "$DIR/current/rollback") || exit
  UNDO="NONCE=none$gate_nl$gate_library$gate_rollback$gate_nl"
  printf '%s' "$5" | while read -r gate_line; do gate_log "$1 $ID: $gate_line"; done
  # The shell reports a killed step on standard error, which blocks if the client does not read it.
  ( eval "$gate_library$4"; . "$DIR/current/$1"; main ) 2>/dev/null; gate_status=$?
  gate_log "$1 $ID: exit status $gate_status"
  return $gate_status
}
gate_read_keys() { # sets $gate_keys to the lines of authorized_keys that are not comments
  gate_keys=$gate_nl
  while read -r gate_key || [ -n "$gate_key" ]; do
    case $gate_key in '' | '#'*) ;; *) gate_keys=$gate_keys$gate_key$gate_nl ;; esac
  done <"$KEYS"
} 2>/dev/null
gate_is_authorized() { # sshd checks a key only once, and does not say which one it was: all of them must still be there
  [ -n "$KEYS" ] || return 0
  gate_read_keys
  gate_unchecked=${gate_first_keys#"$gate_nl"}
  [ -n "$gate_unchecked" ] || return 1
  while [ -n "$gate_unchecked" ]; do
    case $gate_keys in *"$gate_nl${gate_unchecked%%"$gate_nl"*}$gate_nl"*) ;; *) return 1 ;; esac
    gate_unchecked=${gate_unchecked#*"$gate_nl"}
  done
}
gate_serve() {
  export PATH="$SEARCH_PATH" LC_ALL=C NETDIAG_LIMITS="$LIMITS"; unset IFS ENV BASH_ENV CDPATH; cd / || exit
  gate_nl='
'
  [ -z "$KEYS" ] || { gate_read_keys; gate_first_keys=$gate_keys; }
  while gate_program=$(
    # shellcheck disable=SC3045 # dash, bash and busybox have these limits, which stop an endless request
    { ulimit -d 65536; ulimit -t 10; } 2>/dev/null
    { IFS= read -r line && { ! gate_trusts "$LIMITS" || printf owned; printf '\n%s\n' "$line"; }; } |
      awk -v dir="$DIR" -v limits="$LIMITS" -v ledger="$LEDGER" -v protocol="$PROTOCOL" -v reinstall="$REINSTALL" \
        -f "$DIR/current/gate.awk"
  ); do
    gate_is_authorized || { gate_program="a key was removed from $KEYS"; break; }
    gate_frame=${gate_program%%"$gate_nl"*}
    printf 'b%s\n' "$gate_frame"
    ( eval "${gate_program#*"$gate_nl"}" ) </dev/null
    printf '\ne%s %s\n' "$gate_frame" "$?"
  done
  [ -z "$gate_program" ] || { gate_log "refused: $gate_program"; echo "$gate_program" >&2; exit 77; }
}
gate_serve
