# Runs as a server's user, and prints "FILE:LINE:STATEMENT" for its configuration. The server is never executed.
#
# It reads the host's files, which even a server with private mounts shares. The last line, ":0:files", says that
# every file was read.
# shellcheck disable=SC2154 # set by the file functions: arguments, restored, absolute

software=$1
IFS='
'

# Prints the statements of the files and their includes. Fails if a file could not be read.
# Arguments: levels of includes left, then absolute paths.
print_files() {
  levels=$1
  shift
  # The arguments are the shell's only array. Each file is removed from it, and appended again if it is readable.
  for file in "$@"; do
    shift
    check_host_file "$file"
    case $? in 0) set -- "$@" "$file" ;; "$DENIED") return 1 ;; esac
  done
  [ $# -gt 0 ] || return 0
  # One process reads a whole level, because a server may have hundreds of files.
  statements=$(awk "$PICK_STATEMENTS" "$@") || return
  printf '%s\n' "$statements" | grep '^/'
  set -f --
  for pattern in $(printf '%s\n' "$statements" | sed -n 's/^include //p'); do
    set +f
    case $pattern in /*) directory= ;; *) directory=$include_directory/ ;; esac
    [ "$levels" -gt 0 ] && can_expand "$directory" "$pattern" || return
    # shellcheck disable=SC2086 # the pattern is expanded here
    set -- "$@" "$directory"$pattern
  done
  print_files $((levels - 1)) "$@"
}

# Prints the statements of a whole configuration.
# Arguments: a file, or a directory of HAProxy's files.
print_main_file() {
  make_absolute "$1"
  include_directory=${absolute%/*}
  [ -d "$absolute" ] || {
    print_files 4 "$absolute"
    return
  }
  can_expand "$absolute/" '*.cfg' && print_files 4 "$absolute"/*.cfg
}

read_server_arguments
option_values --backlog | sed -n 's/^[0-9][0-9]*$/:0:--backlog &/p'

case $software in
  nginx)
    paths=$(option_values -c)
    paths=${paths:-/etc/nginx/nginx.conf}
    ;;
  haproxy) paths=$(option_values -f) ;;
  php-fpm) paths=$(option_values process) ;;
  # Redis replaces its command line with its address, so the instance is recognised by its port.
  redis) paths=$(printf '%s\n' /etc/redis.conf /etc/redis/*.conf /etc/valkey/*.conf) ;;
  gunicorn)
    paths=$(option_values '-c|--config')
    paths=${paths:-gunicorn.conf.py}
    ;;
  *) exit 0 ;;
esac
set -f
for path in $paths; do
  set +f
  restore_line_breaks "$path"
  print_main_file "$restored" || exit
done
echo :0:files
