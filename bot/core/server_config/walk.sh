# Defines read_config, which follows a configuration's includes. Its output is that of `statements.awk`.
#
# An entry is "main|required|optional", the directory of relative includes, and a path or pattern, separated by \002.
# A line break in a name is \001. The caller defines:
#   may_expand DIRECTORY PATTERN    prints "unread REASON PATH" and fails, if the pattern cannot be expanded
#   print_config_file PATH          prints the input of `statements.awk`; $encoded is the path on one line
# shellcheck disable=SC2154,SC2034 # $root is set by the file functions; the caller reads $encoded, $main_path and $suffixes

marks=$(printf '\001\n\002')
encoded_break=${marks%??} separator=${marks#??} line_break=${marks#?}
line_break=${line_break%?}

# Sets $encoded.
# Arguments: path.
encode_path() {
  encoded=$1
  case $1 in *"$line_break"*) encoded=$(printf %s "$1" | tr '\n' '\001') ;; esac
}

# Sets $decoded.
# Arguments: encoded path.
decode_path() {
  decoded=$1.
  case $1 in *"$encoded_break"*) decoded=$(printf %s "$decoded" | tr '\001' '\n') ;; esac
  decoded=${decoded%.}
}

# Prints a file, or the files of a directory.
# Arguments: path, nonempty if it may be a directory.
print_path() {
  if [ ! -d "$root$1" ]; then
    encode_path "$1"
    print_config_file "$1"
  elif [ -n "$2" ]; then
    set -f
    IFS=' '
    for glob in $CONFIG_DIRECTORY; do print_matches "${1%/}/" "$glob" "$CONFIG_RECURSIVE"; done
  fi
}

# Prints what a pattern matches.
# Arguments: literal beginning, pattern, nonempty if a match may be a directory.
print_matches() {
  set +f
  IFS=$line_break
  may_expand "$1" "$2" || return 0
  case $2 in *[*?[]*) entry_kind=match ;; esac
  for match in "$root$1"$2; do
    [ "$entry_kind" = match ] && [ ! -e "$match" ] && [ ! -L "$match" ] || print_path "${match#"$root"}" "$3"
  done
}

# Prints the files of the entries on its input.
print_entries() {
  while IFS=$separator read -r entry_kind entry_base entry_path; do
    printf 'entry %s\n' "$entry_kind$separator$entry_base$separator$entry_path"
    suffixes=
    case ${CONFIG_SUFFIXES:+$entry_path} in *,*) suffixes=${entry_path#*,} entry_path=${entry_path%%,*} ;; esac
    case $entry_kind:$entry_path in
      main:*) decode_path "$entry_path" && print_path "$decoded" yes ;;
      "$entry_kind":/*) print_matches / "${entry_path#/}" yes ;;
      *) decode_path "$entry_base" && print_matches "$decoded" "$entry_path" yes ;;
    esac </dev/null
  done
}

# Prints a configuration. One awk reads a whole level of includes, because a server may have hundreds of files.
# Arguments: the absolute path of the main file, and the directory of relative includes if it is known.
read_config() {
  case $CONFIG_RELATIVE_TO in
    /*) base=$CONFIG_RELATIVE_TO ;;
    main) base=${2:-${1%/*}/} ;;
    prefix) base=${1%/etc/*} ;;
    *) base=$2 ;;
  esac
  encode_path "main$separator${base:+${base%/}/}$separator$1"
  entries=$encoded main_path=$1 depth=0
  while [ $((depth += 1)) -le "$MAX_DEPTH" ]; do
    level=$(printf '%s\n' "$entries" | print_entries | awk "$SPLIT_CONFIG") || echo 'unread failed /'
    printf '%s\n' "$level"
    case $level in *"${line_break}include "*) ;; *) return 0 ;; esac
    entries=$(printf '%s\n' "$level" | awk 'sub(/^include /, "") && !is_listed[$0]++')
  done
  printf 'unread depth %s\n' "${encoded##*"$separator"}"
}
