# Prints the network namespaces, with the cgroups and mounts that identify their containers.
#
# The namespace of some processes cannot be read. `hidden` lists those of them that exist but have no readable stat
# file.

hidden=
for pid in $NETNS_UNREAD; do
  [ -r "/proc/$pid/stat" ] || [ ! -d "/proc/$pid" ] || hidden="$hidden $pid"
done
printf 'total %s own %s %s\nunread %s%s\n' "$NETNS_TOTAL" "$NETNS_SELF" "$NETNS_NAMELESS" \
  "$NETNS_UNREAD" "${hidden:+ hidden$hidden}"
printf '%s\n' "$NETNS" ''
files= groups=
# shellcheck disable=SC2086 # split into words on purpose
set -- $NETNS
while [ $# -ge 3 ]; do
  namespace=$1 pid=$2
  files="$files /proc/$pid/stat /proc/$pid/cgroup"
  if [ "$namespace" = "$NETNS_SELF" ]; then
    files="$files /proc/$pid/mountinfo" # the host itself may be a container
  elif [ ! "/proc/$pid/ns/mnt" -ef /proc/self/ns/mnt ]; then
    groups="$groups /proc/$pid/cgroup"
  fi
  shift 3
done
# Mounts are slow to list, and are only needed for a container whose cgroup does not identify it.
# shellcheck disable=SC2013,SC2086 # split into words on purpose
[ -z "$groups" ] || for group in $(grep -sLE 'pod[0-9a-f]{8}[-_]|(/|docker-|libpod-)[0-9a-f]{64}' $groups /dev/null); do
  [ "$group" != /dev/null ] || continue
  # In a user namespace of their own, anybody can mount files that look like a runtime's.
  {
    read -r own_users </proc/self/uid_map
    read -r users <"${group%cgroup}uid_map"
  } 2>/dev/null
  [ "$users" != "$own_users" ] || files="$files ${group%cgroup}mountinfo"
done
for pid in $NETNS_UNREAD; do files="$files /proc/$pid/stat"; done
runtime_mounts='[/-](containers|sandboxes)/[0-9a-f]{64}/[^ ]* /etc/(host|resolv)|/pods/[0-9a-f-]{36}/etc-hosts /etc/hosts'
hidden_proc_mounts='^[0-9]+ [^ ]+ [^ ]+ [^ ]+ /proc(/[0-9]+ | .*[ ,]hidepid=)'
# shellcheck disable=SC2086 # split into words on purpose
grep -sHE "$STAT_LINES|^[0-9]*:[^:]*:/.| - nsfs |$runtime_mounts|$hidden_proc_mounts|^CapEff:" $files /proc/1/stat \
  /proc/self/mountinfo /proc/self/status
echo
[ ! -d /var/log/containers ] || ls -1 /var/log/containers 2>/dev/null
echo
[ ! -d /var/log/pods ] || ls -1 /var/log/pods 2>/dev/null
:
