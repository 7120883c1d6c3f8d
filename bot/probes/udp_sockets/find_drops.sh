# Prints the UDP sockets that dropped datagrams, and their owners.

# shellcheck disable=SC2086 # split into words on purpose
rows=$(grep -sHE '^ *[0-9]+: .* [1-9][0-9]* *$' $PLAN)
printf '%s\n' "$rows"
[ "$SAMPLE" != 1 ] && [ -n "$rows" ] || exit 0
owners=$({
  printf '%s\n' "$rows"
  echo -
  list_descriptors /proc/[0-9]*/fd
} | awk '
  $0 == "-" {
    listing = 1
    next
  }
  !listing {
    wanted[$(NF - 3)] = 1
    next
  }
  $3 ~ /^socket:\[/ {
    inode = substr($3, 9, length($3) - 9)
    if (inode in wanted && !(inode in seen)) {
      seen[inode] = 1
      print "holds", $1, inode
    }
  }')
printf '\n%s\n' "$owners"
files=
set -- $owners
while [ $# -ge 3 ]; do
  pid=$2
  files="$files /proc/$pid/stat /proc/$pid/cgroup"
  shift 3
done
# shellcheck disable=SC2086 # split into words on purpose
[ -z "$files" ] || grep -sHE "$STAT_LINES"'|^[0-9]*:[^:]*:' $files
:
