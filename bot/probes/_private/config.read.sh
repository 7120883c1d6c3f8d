# Runs without privileges, and prints a server's configuration with the files that it includes.
#
# The arguments are a pattern of the options that name the main file, or "-", and then its default paths. The command
# line is on standard input. It prints "file MTIME PATH" and numbered lines, or "unread REASON PATH".
# shellcheck disable=SC2154 # set by the file functions: root, view, arguments, absolute, printable

line_break='
'

# Prints one file, unless it has been printed, and adds its includes to $queue.
# Arguments: absolute path, the pattern that found it.
print_file() {
  case $printed in *"$line_break$1$line_break"*) return ;; esac
  printed=$printed$1$line_break
  case $1 in */mime.types | */magic) return ;; esac
  make_printable "$1"
  text=$(with_file "$1" sh -c "$PRINT_FILE" sh "$printable" "$base")
  case $? in
    0) ;;
    "$DENIED")
      # Through a container's symlink, a glob can match the names of the host's files.
      [ "$view" = host ] || make_printable "$2"
      printf 'unread denied %s\n' "$printable"
      return
      ;;
    *) return ;;
  esac
  printf '%s\n' "$text"
  case $text in
    *"${line_break}include "*) queue=$queue$(printf '%s\n' "$text" | sed -n 's/^include //p')$line_break ;;
  esac
}

# Prints the files that a pattern or a directory has.
# Arguments: absolute pattern.
print_pattern() {
  pattern=${1%/}
  [ ! -d "$root$pattern" ] || pattern="$pattern/*"
  case $pattern in
    *[*?[]*) ;;
    *)
      print_file "$pattern" "$pattern"
      return
      ;;
  esac
  set +f
  can_expand "$root/" "${pattern#/}" || {
    make_printable "$1"
    printf 'unread denied %s\n' "$printable"
  }
  # shellcheck disable=SC2086 # the pattern is expanded here
  set -- "$1" "$root"$pattern
  set -f
  typed_pattern=$1
  shift
  for file in "$@"; do print_file "${file#"$root"}" "$typed_pattern"; done
}

# Prints a main file, and then what it includes.
# Arguments: path or pattern.
print_main_file() {
  make_absolute "$1"
  base=${absolute%/*} queue=$absolute$line_break
  case $absolute in */conf/httpd.conf) base=${base%/conf} ;; esac
  while [ -n "$queue" ]; do
    next=${queue%%"$line_break"*} queue=${queue#*"$line_break"}
    case $next in
      /*) print_pattern "$next" ;;
      *) print_pattern "$base/$next" ;;
    esac
  done
}

export PRINT_STATEMENTS
set -f
IFS=$line_break printed=$line_break option=$1
shift
if [ "$option" != - ]; then
  read_server_arguments
  paths=$(option_values "$option")
  # shellcheck disable=SC2086 # one path on each line
  [ -z "$paths" ] || set -- $paths
fi
for path in "$@"; do print_main_file "$path"; done
exit 0
