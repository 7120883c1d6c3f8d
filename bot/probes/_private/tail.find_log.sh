# Runs as Redis's user, and prints the absolute path of the log in its configuration.
# shellcheck disable=SC2154 # set by the file functions

read_server_arguments
path=$(read_process_config "$@" | awk "$SORT_BY_LOAD_ORDER" | sed -n '$s,^/[^:]*:,,p')
[ -n "$path" ] && make_absolute "$path" && printf '%s\n' "$absolute"
