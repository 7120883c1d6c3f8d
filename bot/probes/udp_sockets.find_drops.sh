# Prints the UDP sockets that dropped datagrams, and their owners.

# shellcheck disable=SC2086 # split into words on purpose
rows=$(grep -sHE '^ *[0-9]+: .* [1-9][0-9]* *$' $PLAN)
printf '%s\n' "$rows"
[ "$SAMPLE" != 1 ] && [ -n "$rows" ] || exit 0
owners=$({ printf '%s\n' "$rows"; echo -; ls -ln /proc/[0-9]*/fd 2>/dev/null; } | awk '
  $0 == "-" { listing = 1; next }
  !listing { wanted[$(NF - 3)] = 1; next }
  /^\/proc\/[0-9]+\/fd:$/ { split($0, part, "/"); pid = part[3]; next }
  $NF ~ /^socket:\[/ {
    inode = substr($NF, 9, length($NF) - 9)
    if (inode in wanted && !(inode in told)) { told[inode] = 1; print "holds", pid, inode }
  }')
printf '\n%s\n' "$owners"
files=; set -- $owners
while [ $# -ge 3 ]; do files="$files /proc/$2/stat /proc/$2/cgroup"; shift 3; done
# shellcheck disable=SC2086 # split into words on purpose
[ -z "$files" ] || grep -sHE "$STAT_LINES"'|^[0-9]*:[^:]*:' $files
:
