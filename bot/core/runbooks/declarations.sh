# Reads the declarations, and decides whether a declared program may run. A function that fails sets $problem.
# shellcheck disable=SC2034 # read by the callers: problem, become, digest

RUNBOOKS=${NETDIAG_LIMITS:-$LIMITS_FILE}
RUNBOOKS=${RUNBOOKS%/*}/runbooks

# Succeeds if only root can change a directory entry.
# Arguments: path, which is not followed.
check_entry() {
  entry=$(stat -c '%u %A' "$1" 2>/dev/null) || {
    problem="$1 does not exist"
    return 1
  }
  case $entry in
    '0 l'* | '0 '?????-??-?) return 0 ;;
    '0 '????????w?) problem="anyone can write $1" ;;
    '0 '*) problem="the group of $1 can write it" ;;
    *) problem="$1 belongs to uid ${entry%% *}, not to root" ;;
  esac
  return 1
}

# Succeeds for a regular file that only root can modify or replace.
# The path is resolved from the top, as the kernel does it, so root never looks into a directory that it does not trust.
# Arguments: absolute path.
check_file() {
  resolved= unresolved=$1/ links=0
  check_entry / || return
  while [ -n "$unresolved" ]; do
    part=${unresolved%%/*} unresolved=${unresolved#*/}
    case $part in
      '' | .) continue ;;
      ..)
        resolved=${resolved%/*}
        continue
        ;;
    esac
    check_entry "$resolved/$part" || return
    [ -L "$resolved/$part" ] || {
      resolved=$resolved/$part
      continue
    }
    [ $((links += 1)) -le 20 ] || {
      problem="$1 has too many symbolic links"
      return 1
    }
    target=$(
      readlink -n "$resolved/$part"
      echo /
    ) # the slash also preserves a final line break
    case $target in /*) resolved= ;; esac
    unresolved=$target$unresolved
  done
  [ -f "$resolved" ] && [ "$resolved" -ef "$1" ] || {
    problem="$1 is not a regular file"
    return 1
  }
}

# Succeeds for an executable that only root can change. The interpreter in its #! line counts too.
# Arguments: absolute path.
check_program() {
  check_file "$1" || return
  [ -x "$1" ] || {
    problem="$1 is not executable"
    return 1
  }
  interpreter=$(head -c 256 "$1" | sed -n '1s/^#![[:blank:]]*\([^[:blank:]]*\).*/\1/p')
  case $interpreter in
    '') ;;
    *[![:print:]])
      problem="$1 has Windows line endings: save it with LF"
      return 1
      ;;
    /*) check_file "$interpreter" || {
      problem="the interpreter of $1 was refused: $problem"
      return 1
    } ;;
    *)
      problem="the #! line of $1 needs an absolute path"
      return 1
      ;;
  esac
}

# Sets $become to the words that run a command as that user, with a fixed environment.
# Arguments: name.
choose_user() {
  uid=$(id -u "$1" 2>/dev/null) && gid=$(id -g "$1") || {
    problem="there is no user $1"
    return 1
  }
  # The parser allows only letters, digits and punctuation without a meaning in the shell.
  eval "home=~$1"
  case $home in '' | [!/]* | *[!A-Za-z0-9/_.-]*) home=/ ;; esac
  become="env -i PATH=$DECLARED_PATH HOME=$home USER=$1 LOGNAME=$1"
  [ "$uid" != 0 ] || return 0
  # With this primary group, other processes of nobody cannot tamper with the command.
  [ "$1" != nobody ] || gid=$UNUSED_GROUP
  # New privileges stay possible, because plugins such as check_icmp have file capabilities.
  setpriv="--reuid $uid --regid $gid --groups $(id -G "$1" | tr ' ' ,) --inh-caps=-all"
  for drop in "/usr/bin/setpriv $setpriv" "/bin/setpriv $setpriv" "nsenter -S $uid -G $gid"; do
    ! $drop true 2>/dev/null || {
      become="$drop $become"
      return 0
    }
  done
  problem="the host has no setpriv or nsenter that can switch to the user $1"
  return 1
}

# Makes the calls that it prints.
# Arguments: a request for the parser.
read_declarations() {
  [ -e "$RUNBOOKS" ] || [ -L "$RUNBOOKS" ] || {
    problem="$RUNBOOKS does not exist"
    return 1
  }
  check_file "$RUNBOOKS" || {
    problem="$RUNBOOKS was refused: $problem"
    return 1
  }
  calls=$(RUNBOOKS=$RUNBOOKS REQUEST=$* LC_ALL=C awk "$PARSE_RUNBOOKS" <"$RUNBOOKS") ||
    {
      problem=${calls:-awk failed to read $RUNBOOKS}
      return 1
    }
  eval "$calls"
}

# Sets $digest.
# Arguments: output of sha256sum.
parse_digest() {
  digest=${1%% *}
  [ ${#digest} = 64 ] || {
    problem='the host has no working sha256sum'
    return 1
  }
}

# Checks a program, and sets $digest to its SHA-256.
# Arguments: path.
hash_program() { check_program "$1" && parse_digest "$(sha256sum <"$1")"; }

# Sets $digest to the SHA-256 of a text.
# Arguments: text.
hash_text() { parse_digest "$(printf '%s\n' "$1" | sha256sum)"; }
