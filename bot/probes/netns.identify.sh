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
files=
# shellcheck disable=SC2086 # split into words on purpose
set -- $NETNS
while [ $# -ge 3 ]; do files="$files /proc/$2/stat /proc/$2/cgroup /proc/$2/mountinfo"; shift 3; done

for pid in $NETNS_UNREAD; do files="$files /proc/$pid/stat"; done
etc='[/-](containers|sandboxes)/[0-9a-f]{64}/[^ ]* /etc/(host|resolv)|/pods/[0-9a-f-]{36}/etc-hosts /etc/hosts'
veil='^[0-9]+ [^ ]+ [^ ]+ [^ ]+ /proc(/[0-9]+ | .*[ ,]hidepid=)'
# shellcheck disable=SC2086 # split into words on purpose
grep -sHE "$STAT_LINES|^[0-9]*:[^:]*:| - nsfs |$etc|$veil|^CapEff:" $files /proc/1/stat \
  /proc/self/mountinfo /proc/self/status
echo
[ ! -d /var/log/containers ] || ls -1 /var/log/containers
echo
[ ! -d /var/log/pods ] || ls -1 /var/log/pods
:
