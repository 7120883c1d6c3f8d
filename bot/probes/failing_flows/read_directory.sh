# Prints the last lines of the recently written logs in a directory. It runs as the owner, with the directory and the
# value of -mmin for a log that is being written.
# shellcheck disable=SC2154 # make_printable sets $printable, and with_file $absolute

# Prints the end of its input, if that is still the file $absolute.
# Another user may be able to write here, and replace a listed file with a symlink to a private file of the owner.
read_listed_file() { [ "$(readlink /proc/self/fd/0)" = "$absolute" ] && tail -c "$MAX_LOG_BYTES"; }

cd "$1" || exit
left=$MAX_LOGS file=
# A path can contain line breaks, but not two slashes in a row.
# There are two batches, so that older logs come last.
find . -maxdepth 3 -type d -name audit -prune -o \
  -type f \( -name '*log' -o -name messages \) -mmin "$2" -exec printf '%s//\n' {} + -o \
  -type f \( -name '*log' -o -name messages \) -mmin "-$LOOK_BACK_MINUTES" -exec printf '%s//\n' {} + |
  while [ "$left" -gt 0 ] && IFS= read -r part; do
    case $part in
      *//) file=$file${part%//} ;;
      *)
        file="$file$part
"
        continue
        ;;
    esac
    make_printable "${file#./}"
    printf '\nlog %s\n' "$printable"
    [ -r "$file" ] || [ ! -e "$file" ] || echo unreadable
    with_file "$file" read_listed_file | tail -n "$MAX_LINES" | sed 's/^/|/'
    left=$((left - 1)) file=
  done
