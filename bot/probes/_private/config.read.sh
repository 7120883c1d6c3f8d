# Functions for a script without privileges, which shows whole files. They follow the configuration reader.
# shellcheck disable=SC2154 # set by the file functions and the reader

# Succeeds if dnsmasq loads a file of a directory with $suffixes.
# Arguments: path.
has_loaded_suffix() (
  set -f
  IFS=, is_wanted=yes
  case $suffixes in *'*'*) is_wanted= ;; esac
  for suffix in $suffixes; do
    case $1 in
      *"$suffix") exit 1 ;;
      *"${suffix#'*'}") is_wanted=yes ;;
    esac
  done
  [ -n "$is_wanted" ]
)

# Replaces the reader's function, because a file must be examined once it is open.
# Arguments: path.
print_config_file() {
  case $1 in */mime.types) return ;; esac
  [ -z "$suffixes" ] || has_loaded_suffix "$1" || return 0
  (
    # shellcheck disable=SC2034 # read by with_file
    ! is_host_file "$1" || view=host
    with_file "$1" sh -c "$PRINT_FILE" sh "$encoded" "${main_path%/*}"
  ) || report_unread $?
}

# Reads the files that a pattern of the table matches.
# Arguments: pattern.
read_matching_configs() {
  set +f
  may_expand / "${1#/}" || return 0
  for file in $1; do
    [ ! -e "$file" ] || read_config "$file"
  done
}
