# The gate: the only program that netdiag's SSH key can start. It reads one request per line. gate.awk checks the request
# against the owner's limits and translates it into calls of the functions below, which run only installed files.
# shellcheck disable=SC1090,SC1091,SC2034 # the files are found at run time, and they read the variables

# Writes to syslog, with a timeout. A syslog daemon that has stalled would block the request.
# Arguments: message.
gate_log() {
  timeout -s KILL 2 logger -t netdiag-gate -p authpriv.notice -- "$1" </dev/null >/dev/null 2>&1
}

# Logs and prints a refusal, and exits with 77.
# Arguments: reason.
gate_refuse() {
  gate_log "refused: $1"
  printf 'netdiag-refused %s\n' "$1"
  exit 77
}

# Succeeds if only root can write it and its directory.
# Arguments: path.
gate_trusts() {
  # shellcheck disable=SC3067 # dash, bash and busybox have -O
  [ -O "$1" ] && [ -O "${1%/*}" ] && gate_open=$(find -L "$1" "${1%/*}" -prune -perm /022) && [ -z "$gate_open" ]
}

# Refuses the request unless only root can write the ledger. A forged entry would be run as root; on the bot's own
# machine, the parent belongs to the bot.
gate_check_ledger() {
  [ -d "$LEDGER" ] && gate_path=$LEDGER || gate_path=${LEDGER%/*}
  [ ! -e "$gate_path" ] || gate_trusts "$gate_path" || gate_refuse "$gate_path and its parent must be writable only by root"
}

# Runs an installed script.
# Arguments: name, its arguments.
gate_run() {
  gate_file=$DIR/current/scripts/$1
  shift
  . "$gate_file"
}

# Reports that this probe failed, so that the rest of the visit stays useful.
# Arguments: probe, reason.
gate_skip() {
  now
  for sample in 1 3; do
    # shellcheck disable=SC2154 # set by the visit: mark, up
    printf '\n%s+ %s %s %s\n\n%s- %s %s %s 1\n%s\n%s=\n' "$mark" "$1" $sample "$up" "$mark" "$1" $sample "$up" "$2" "$mark"
  done
}

# Loads a probe file of the current or previous release, or reports that it is missing.
# Arguments: NAME.DIGEST.
gate_probe() {
  if [ -f "$DIR/current/probes/$1" ]; then
    . "$DIR/current/probes/$1"
  elif [ -f "$DIR/previous/probes/$1" ]; then
    . "$DIR/previous/probes/$1"
  else
    gate_skip "${1%.*}" "this version is not installed: $REINSTALL, or upgrade the bot if it is older than the gate"
  fi
}

# Runs a change program, and returns its status.
# Arguments: verb, settings, the functions that the rollback needs too, the other functions, lines to log.
gate_change() {
  gate_verb=$1 gate_settings=$2 gate_rollback_functions=$3 gate_other_functions=$4 gate_summary=$5
  # Each new ID leaves a ledger entry, so a flood of requests could fill the disk.
  [ -d "$LEDGER/$ID" ] || [ "$(find "$LEDGER/" -maxdepth 1 -mmin -60 2>/dev/null | wc -l)" -le "$MAX_PER_HOUR" ] ||
    gate_refuse "this host accepts at most $MAX_PER_HOUR changes per hour"
  gate_library="$gate_settings$(cat "$DIR/current/change")$gate_nl$gate_rollback_functions" &&
    gate_rollback=$(cat "$DIR/current/rollback") || exit
  UNDO="NONCE=none$gate_nl$gate_library$gate_rollback$gate_nl"
  printf '%s' "$gate_summary" | while read -r gate_line; do gate_log "$gate_verb $ID: $gate_line"; done
  # The shell reports a killed step on standard error, which blocks if the client does not read it.
  (
    eval "$gate_library$gate_other_functions"
    . "$DIR/current/$gate_verb"
    main
  ) 2>/dev/null
  gate_status=$?
  gate_log "$gate_verb $ID: exit status $gate_status"
  return $gate_status
}

# Sets $gate_keys to the lines of authorized_keys that are not comments.
gate_read_keys() {
  gate_keys=$gate_nl
  while read -r gate_key || [ -n "$gate_key" ]; do
    case $gate_key in '' | '#'*) ;; *) gate_keys=$gate_keys$gate_key$gate_nl ;; esac
  done <"$KEYS"
} 2>/dev/null

# Succeeds if no key was removed since the session began. sshd checks a key only once, and does not say which one it
# was.
gate_is_authorized() {
  [ -n "$KEYS" ] || return 0
  gate_read_keys
  gate_unchecked=${gate_first_keys#"$gate_nl"}
  [ -n "$gate_unchecked" ] || return 1
  while [ -n "$gate_unchecked" ]; do
    case $gate_keys in *"$gate_nl${gate_unchecked%%"$gate_nl"*}$gate_nl"*) ;; *) return 1 ;; esac
    gate_unchecked=${gate_unchecked#*"$gate_nl"}
  done
}

# Reads requests until the input ends, and prints a framed response to each.
gate_serve() {
  export PATH="$SEARCH_PATH" LC_ALL=C NETDIAG_LIMITS="$LIMITS"
  unset IFS ENV BASH_ENV CDPATH
  cd / || exit
  gate_nl='
'
  [ -z "$KEYS" ] || {
    gate_read_keys
    gate_first_keys=$gate_keys
  }
  while gate_program=$(
    # shellcheck disable=SC3045 # dash, bash and busybox have these limits, which stop an endless request
    {
      ulimit -d 65536
      ulimit -t 10
    } 2>/dev/null
    { IFS= read -r line && {
      ! gate_trusts "$LIMITS" || printf owned
      printf '\n%s\n' "$line"
    }; } |
      awk -v dir="$DIR" -v limits="$LIMITS" -v ledger="$LEDGER" -v protocol="$PROTOCOL" -v reinstall="$REINSTALL" \
        -f "$DIR/current/gate.awk"
  ); do
    gate_is_authorized || {
      gate_program="a key was removed from $KEYS"
      break
    }
    gate_frame=${gate_program%%"$gate_nl"*}
    printf 'b%s\n' "$gate_frame"
    (eval "${gate_program#*"$gate_nl"}") </dev/null
    printf '\ne%s %s\n' "$gate_frame" "$?"
  done
  [ -z "$gate_program" ] || {
    gate_log "refused: $gate_program"
    echo "$gate_program" >&2
    exit 77
  }
}
gate_serve
