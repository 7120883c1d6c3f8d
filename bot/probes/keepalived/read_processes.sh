# Prints the scheduling state, sockets, addresses and configuration of the keepalived processes.
# shellcheck disable=SC2086 # split into words on purpose

nl='
'
set -- $PLAN
shift
pids="$*"
files= links= fds= nets= groups=
for pid in $pids; do
  proc=/proc/$pid
  files="$files $proc/stat $proc/status $proc/schedstat $proc/cgroup" links="$links $proc/ns/net" fds="$fds $proc/fd"
  groups="$groups $proc/cgroup"
  nets="$nets $proc/net/netstat $proc/net/snmp6 $proc/net/raw $proc/net/raw6 $proc/net/igmp $proc/net/igmp6"
done
# Runs without privileges, because the owner of a cgroup chooses the names below it. Its input is `grep -H` of $groups.
# shellcheck disable=SC2016 # this is code for another shell
READ_CGROUPS='
  while IFS=: read -r file _ controllers path; do
    case ,$controllers, in
      ,,) group=/sys/fs/cgroup$path; [ -d "$group" ] || group=/sys/fs/cgroup/unified$path ;;
      *,cpu,* | *,freezer,*) group=/sys/fs/cgroup/$controllers$path ;;
      *) continue ;;
    esac
    pid=${file#/proc/}; pid=${pid%/cgroup}
    ! with_file "$group/cpu.rt_runtime_us" grep -qx 0 || echo "no-realtime $pid"
    for name in cpu.stat cgroup.events freezer.state; do with_file "$group/$name" sed "s/\$/ $pid/"; done
  done'
echo "-- process"
[ -z "$pids" ] || grep -sHE "$STAT_LINES"'|^[0-9]+ |^(non)?voluntary_ctxt|^Uid:|^[0-9]*:' $files
echo "-- net"
[ -z "$pids" ] || grep -sHE '^IpExt:|^Ip6(In|Out)McastPkts|:0070 |^[0-9]+[[:space:]]|^[[:space:]]+[0-9A-F]{8} ' $nets
echo "-- host"
grep -shE '^(cpu|some) ' /proc/stat /proc/pressure/cpu
[ -n "$pids" ] || ! grep -qs ':0070 ' /proc/net/raw /proc/net/raw6 || echo vrrp-socket
if [ -n "$pids" ] && may_read files; then
  grep -sH '' $groups | run_as_nobody "$READ_CGROUPS" |
    grep -xE '(nr_throttled [0-9]{1,19}|no-realtime|frozen 1|FROZEN) [0-9]{1,10}'
fi
echo "-- links"
namespaces=
if [ -n "$pids" ]; then
  rows=$(ls -ln $links | awk '
    $NF ~ /^net:/ {
      split($(NF - 2), part, "/")
      id = substr($NF, 6)
      sub(/]$/, "", id)
      print part[3], id
    }')
  for pid in $pids; do # the namespace link may be unreadable, but processes in one namespace share its files
    case $nl$rows$nl in *"$nl$pid "*) continue ;; esac
    [ ! "/proc/$pid/net/dev" -ef /proc/self/net/dev ] || rows=$rows$nl"$pid $NETNS_SELF"
  done
  printf '%s\n' "$rows"
  namespaces=$(printf '%s\n' "$rows" | awk 'NF == 2 && !($2 in seen) { seen[$2] = 1; print $2, $1 }')
  list_descriptors $fds | awk '$3 ~ /^socket:\[[0-9]+\]$/ { print "holds", $1, substr($3, 9, length($3) - 9) }'
else
  namespaces="$NETNS_SELF self"
fi
set -- $namespaces
while [ $# -ge 2 ]; do
  namespace=$1 pid=$2
  enter="nsenter -t $pid -n"
  [ "$namespace" != "$NETNS_SELF" ] || enter=
  echo "-- addresses $namespace"
  addresses=$($enter ip -o addr show) || [ ! -d "/proc/$pid" ] || exit 1
  printf '%s\n' "$addresses" | grep -E "$ADDRESS_ROWS"
  shift 2
done
[ "$SAMPLE" = 1 ] || exit 0
may_read configuration || exit 0
# Any user can start slow imitations of keepalived, so the host's own comes first, and the others share limits.
others=
for pid in $pids; do
  if may_manage_network "$pid" self; then print_running_configuration "$pid"; else others="$others $pid"; fi
done
read -r started _ </proc/uptime
bytes_left=$MAX_OTHER_BYTES
for pid in $others; do
  read -r now _ </proc/uptime
  [ $((${now%.*} - ${started%.*})) -lt "$MAX_READING_SECONDS" ] || break
  configuration=$(print_running_configuration "$pid")
  [ -n "$configuration" ] && [ ${#configuration} -le "$bytes_left" ] || continue
  printf '%s\n' "$configuration"
  bytes_left=$((bytes_left - ${#configuration}))
done
[ -n "$pids" ] || print_default_configuration
:
