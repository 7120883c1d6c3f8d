
# by its path: a busybox sh may have a tc of its own, which tells no statistics
for tc in /usr/sbin/tc /sbin/tc /usr/bin/tc /bin/tc; do [ ! -x $tc ] || break; done
[ -x $tc ] || { echo "tc: not found" >&2; exit 127; }
nl='
'
far=
case $CARRY in *adrift*)
  set -f; IFS=$nl
  for line in $CARRY; do case $line in "adrift "*) far="$far ${line#adrift }" ;; esac; done
  set +f; unset IFS ;;
esac
echo "in $NETNS_SELF"
$tc -s qdisc show || exit
f=/proc/sys/net/core/default_qdisc
[ ! -r $f ] || { read -r kind <$f; echo "default_qdisc $kind"; }
set -- $far
while [ $# -ge 2 ]; do
  [ "$1" = "$NETNS_SELF" ] || ! rows=$(nsenter -t "$2" -n $tc -s qdisc show) || printf 'in %s\n%s\n' "$1" "$rows"
  shift 2
done
:
