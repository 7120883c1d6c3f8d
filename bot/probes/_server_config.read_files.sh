# Runs as a server's user, and prints "FILE:LINE:STATEMENT" for its configuration. The server is never executed.
#
# The last line, ":0:files", says that every file was read.
# shellcheck disable=SC2154 # set by the file functions: arguments, restored, absolute, printable

software=$1
# Even a server with private mounts has the host's configuration files, which are faster to open.
# shellcheck disable=SC2034 # read by with_file
view=host
IFS='
'

print_file() ( # path, levels of includes left; fails if a file could not be read
  make_printable "$1"
  export printable
  statements=$(with_file "$1" awk "$PICK_STATEMENTS") || { [ $? = 1 ]; exit; }
  printf '%s\n' "$statements" | grep '^/'
  set -f
  for pattern in $(printf '%s\n' "$statements" | sed -n 's/^include //p'); do
    [ "$2" -gt 0 ] || exit 1
    case $pattern in /*) directory= ;; *) directory=$include_directory/ ;; esac
    set +f
    for file in "$directory"$pattern; do print_file "$file" $(( $2 - 1 )) || exit; done
  done
)

print_main_file() { # a file, or a directory of HAProxy's files
  make_absolute "$1"
  include_directory=${absolute%/*}
  if [ -d "$absolute" ]; then set -- "$absolute"/*.cfg; else set -- "$absolute"; fi
  for file in "$@"; do print_file "$file" 3 || return; done
}

read_arguments
# nginx and php-fpm replace their arguments with one title: "… process nginx -c FILE -g …" and "… process (FILE)".
case $arguments in *'master process '*)
  arguments=$(printf '%s\n' "$arguments" | awk '
    sub(/^.* process [(]/, "") { sub(/[)] *$/, ""); print "process"; print; next }
    { count = split($0, option, / -/); for (i = 2; i <= count; i++) { sub(/ /, "\n", option[i]); print "-" option[i] } }') ;;
esac
option_values --backlog | sed -n 's/^[0-9][0-9]*$/:0:--backlog &/p'

case $software in
  nginx) paths=$(option_values -c); paths=${paths:-/etc/nginx/nginx.conf} ;;
  haproxy) paths=$(option_values -f) ;;
  php-fpm) paths=$(option_values process) ;;
  # Redis replaces its command line with its address, so the instance is recognised by its port.
  redis) paths=$(printf '%s\n' /etc/redis.conf /etc/redis/*.conf /etc/valkey/*.conf) ;;
  gunicorn) paths=$(option_values '-c|--config'); paths=${paths:-gunicorn.conf.py} ;;
  *) exit 0 ;;
esac
set -f
for path in $paths; do
  set +f
  restore_line_breaks "$path"
  print_main_file "$restored" || exit
done
echo :0:files
