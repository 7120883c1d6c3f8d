# Runs without privileges, and prints a filtered keepalived configuration with the files that it includes.
#
# The arguments are the main file and the hostname of keepalived's UTS namespace. If the first is empty, the command line
# on standard input names the file.
# shellcheck disable=SC2154 # set by the file functions: root, arguments, restored, absolute, printable

# Prints a filtered file and its includes. Fails if a file could not be read.
# Arguments: absolute path, levels of includes left.
print_file() (
  config_path=$1 levels_left=$2
  text=$(with_file "$config_path" head -c "$MAX_CONFIG_BYTES") || {
    [ $? = 1 ]
    exit
  }
  make_printable "$config_path"
  text=$(printf '%s\n' "$text" | awk "$CONFIG_FILTER")
  printf -- '-- file %s\n%s\n' "$printable" "$text"
  printf '%s\n' "$text" | grep '^include' | while read -r _ pattern _; do
    pattern=${pattern#\"}
    pattern=${pattern%\"}
    case $pattern in /*) directory=$root/ pattern=${pattern#/} ;; *) directory=$root${config_path%/*}/ ;; esac
    [ "$levels_left" -gt 0 ] && can_expand "$directory" "$pattern" || exit
    for file in "$directory"$pattern; do print_file "${file#"$root"}" $((levels_left - 1)) || exit; done
  done
)

# Prints its last value.
# Arguments: letter, long name.
read_option() {
  flags='-[CDGIPRVXdln]*'
  {
    option_values "$flags$1|--$2"
    printf '%s\n' "$arguments" | sed -n "s/^$flags$1\\(.\\)/\\1/p"
  } | tail -n 1
}

hostname=${2:-$(uname -n)}
export CONFIG_ID="${hostname%%.*}"
if [ -z "$1" ]; then
  read_arguments
  id=$(read_option i config-id)
  CONFIG_ID=${id:-$CONFIG_ID}
  path=$(read_option f use-file)
  restore_line_breaks "${path:-$DEFAULT_CONFIG}"
  set -- "$restored"
fi
make_absolute "$1"
# A part of the configuration would make the rest look unconfigured, so it is printed whole or not at all.
files=$(print_file "$absolute" 5) && printf '%s\n' "$files" | awk "$DROP_UNUSED"
