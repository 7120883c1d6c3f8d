# Functions that list the files for the gather functions.

files_of() { # patterns; expands net/NAME and pid/NAME, and puts the paths into $files
  files= each= ofall=; set -f
  for file in $1; do
    case $file in
      net/*/*) dir=${file%/*}; [ ! -d "/proc/$dir" ] || each="$each $file" ;; # a module adds it to all namespaces
      net/*) each="$each $file" ;;
      pid/*) ofall="$ofall ${file#pid/}" ;;
      *) files="$files $file" ;;
    esac
  done
  [ -z "$each$ofall" ] || files="$files$(
    # shellcheck disable=SC2086 # split into words on purpose
    set -- $NETNS
    # shellcheck disable=SC2086 # split into words on purpose
    while [ $# -ge 3 ] && [ -n "$each" ]; do printf " /proc/$2/%s" $each; shift 3; done
    set +f
    for file in $ofall; do printf " %s/$file" /proc/[0-9]*; done
  )"
  set +f
}
sizes() { # prints the size of every descriptor table; find_namespaces may have read them already
  # shellcheck disable=SC2046 # split into words on purpose
  if [ -n "$SIZES" ]; then printf '%s\n' "$SIZES"; else stat -c '/proc/sizes:%s %n' $(printf ' %s/fd' /proc/[0-9]*); fi
}
