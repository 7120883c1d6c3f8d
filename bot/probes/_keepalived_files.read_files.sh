# Runs without privileges, and prints a filtered keepalived configuration with the files that it includes.
#
# The main file is the argument, or else the one that the command line on standard input names.
# shellcheck disable=SC2154 # set by the file functions: root, arguments, restored, absolute, printable

print_file() ( # absolute path, levels of includes left
  text=$(with_file "$1" head -c "$MAX_CONFIG_BYTES") || exit 0
  make_printable "$1"
  text=$(printf '%s\n' "$text" | awk "$CONFIG_FILTER")
  printf -- '-- file %s\n%s\n' "$printable" "$text"
  [ "$2" -gt 0 ] || exit 0
  printf '%s\n' "$text" | grep '^include' | while read -r _ pattern _; do
    pattern=${pattern#\"}; pattern=${pattern%\"}
    case $pattern in /*) directory= ;; *) directory=${1%/*}/ ;; esac
    for file in "$root$directory"$pattern; do print_file "${file#"$root"}" $(( $2 - 1 )); done
  done
)

if [ $# = 0 ]; then
  read_arguments
  path=$({ option_values '-[CDPdln]*f|--use-file'; printf '%s\n' "$arguments" | sed -n 's/^-f\(.\)/\1/p'; } | tail -n 1)
  restore_line_breaks "${path:-$DEFAULT_CONFIG}"
  set -- "$restored"
fi
make_absolute "$1"
print_file "$absolute" 3 | awk "$DROP_UNUSED"
