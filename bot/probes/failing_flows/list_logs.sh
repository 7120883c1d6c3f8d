# Defines list_logs, which prints the recently written logs and other users' log directories, as select_logs.awk does.
#
# Root lists only directories that nobody else can write to. A shared one, such as Ubuntu's /var/log, is listed without
# privileges, apart from the private directories that root has in it. A user's directory is left to its reader.
# shellcheck disable=SC2154 # the shared functions set variables

# Sets $path.
# Arguments: escaped path.
unescape_path() {
  path=$1
  case $1 in
    *\\*)
      path=$(printf '%b.' "$1")
      path=${path%.}
      ;;
  esac
}

# Prints the stat line of each recent log, and of each directory that it does not enter.
# Arguments: function that runs find, tests for the directories of root that it enters, starting points.
find_logs() {
  run_find=$1 entered=$2
  shift 2
  # shellcheck disable=SC2086 # the tests are fixed words and numbers
  "$run_find" find "$@" -maxdepth 4 -type d \( -name audit -o -path "$docker_logs/*/*" \) -prune -o \
    \( -type d ! \( -user 0 $entered \) -prune -o -type f \( -name '*log' -o -name messages \) -mmin "-$LOOK_BACK_MINUTES" \) \
    -exec stat -c '%u %A %g %Y %n//' {} +
}

# Filters a listing through select_logs.awk.
select_logs() { awk -v now="${log_clock#* }" "$SELECT_LOGS"; }

# Prints the selected logs of one directory.
# Arguments: escaped path, the first two arguments of find_logs.
list_directory() (
  escaped_directory=$1 find_runner=$2 directory_tests=$3
  unescape_path "$escaped_directory"
  cd -P "$path" 2>/dev/null && [ "$PWD" = "$path" ] || exit # it may have been replaced with a symlink
  {
    printf '%s\n' "$escaped_directory"
    find_logs "$find_runner" "$directory_tests" .
  } | select_logs
)

# Runs its arguments under a time limit.
as_root() { timeout "$MAX_LISTING_SECONDS" "$@"; }

# Runs its arguments as nobody, in $group.
as_group() { run_as "$NOBODY" "$group" host '"$@"' "$@" 6>&-; }

# Lists a directory that only root can write.
# Arguments: escaped path.
list_private() { list_directory "$1" as_root '! -perm /022'; }

# Lists a directory that others can write, without privileges.
# Arguments: escaped path.
list_shared() { list_directory "$1" as_group "( -perm -005 -o -group $group -perm -050 )"; }

# Copies a listing, and replaces each directory of root with what is in it.
# Arguments: levels.
expand_directories() {
  while read -r owner age mode group escaped; do
    case $group in '' | *[!0-9]*) continue ;; esac
    case $owner:$mode in
      0:d????[!w]??[!w]*) list=list_private ;;
      0:d*) list=list_shared ;;
      *)
        printf '%s\n' "$owner $age $mode $group $escaped"
        continue
        ;;
    esac
    [ "$1" = 0 ] || $list "$escaped" </dev/null | expand_directories $(($1 - 1))
  done
}

# Prints "UID current|older MODE GID PATH" for the system's and Docker's logs.
list_logs() {
  {
    echo
    find_logs as_root '! -perm /022' "$system_logs" "$docker_logs"
  } | select_logs | expand_directories 3
}
