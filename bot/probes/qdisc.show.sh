# Prints the qdiscs of the host, and of the namespaces with unaccounted sockets.

# Run by its path, because the shell of busybox may prefer its own tc, which prints no statistics.
for tc in /usr/sbin/tc /sbin/tc /usr/bin/tc /bin/tc; do [ ! -x "$tc" ] || break; done
[ -x "$tc" ] || { echo "tc: not found" >&2; exit 127; }
nl='
'
far=
case $CARRY in *adrift*)
  set -f; IFS=$nl
  for line in $CARRY; do case $line in "adrift "*) far="$far ${line#adrift }" ;; esac; done
  set +f; unset IFS ;;
esac
echo "in $NETNS_SELF"
"$tc" -s qdisc show || exit
f=/proc/sys/net/core/default_qdisc
[ ! -r $f ] || { read -r kind <$f; echo "default_qdisc $kind"; }
# shellcheck disable=SC2086 # split into words on purpose
set -- $far
while [ $# -ge 2 ]; do
  [ "$1" = "$NETNS_SELF" ] || ! rows=$(nsenter -t "$2" -n "$tc" -s qdisc show) || printf 'in %s\n%s\n' "$1" "$rows"
  shift 2
done
:
