# Functions that list the files for the gather functions.

# Expands net/NAME and pid/NAME, and puts the paths into $files.
# Arguments: patterns.
files_of() {
  files= netns_files= process_files=
  set -f
  for file in $1; do
    case $file in
      net/*/*)
        # a module adds it to all namespaces
        dir=${file%/*}
        [ ! -d "/proc/$dir" ] ||
          netns_files="$netns_files $file"
        ;;
      net/*) netns_files="$netns_files $file" ;;
      pid/*) process_files="$process_files ${file#pid/}" ;;
      *) files="$files $file" ;;
    esac
  done
  [ -z "$netns_files$process_files" ] || files="$files$(
    # shellcheck disable=SC2086 # split into words on purpose
    set -- $NETNS
    # shellcheck disable=SC2086 # split into words on purpose
    while [ $# -ge 3 ] && [ -n "$netns_files" ]; do
      pid=$2
      printf " /proc/$pid/%s" $netns_files
      shift 3
    done
    set +f
    for file in $process_files; do printf " %s/$file" /proc/[0-9]*; done
  )"
  set +f
}

# Prints the size of every descriptor table; find_namespaces may have read them already.
sizes() {
  # shellcheck disable=SC2046 # split into words on purpose
  if [ -n "$SIZES" ]; then printf '%s\n' "$SIZES"; else stat -c '/proc/sizes:%s %n' $(printf ' %s/fd' /proc/[0-9]*); fi
}
