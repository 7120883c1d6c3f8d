# Prints the network options of each virtual machine, and whether it uses vhost-net.

set -- /sys/class/net/*/tun_flags
tap=no
[ ! -e "$1" ] || tap=yes
used=no
if [ -e /dev/kvm ]; then
  used=yes
  # a loaded module's use count shows whether VMs are running; a built-in one has no count
  for module in kvm_intel kvm_amd; do
    [ ! -r /sys/module/$module/refcnt ] || {
      read -r use_count </sys/module/$module/refcnt
      [ "$use_count" -gt 0 ] || used=no
    }
  done
fi
[ $used = yes ] || [ $tap = yes ] || {
  echo absent
  exit 0
}
may_read configuration || exit 0
fds=
for pid in $PLAN; do fds="$fds /proc/$pid/fd"; done
if [ -e /dev/vhost-net ]; then echo device; else echo "module $(module_state vhost_net)"; fi
[ ! -d /sys/module/vhost_net ] || echo loaded
for pid in $PLAN; do
  case " $NETNS_CLOSED " in
    *" $pid "*)
      echo "closed $pid"
      continue
      ;;
  esac
  echo "machine $pid"
  # A process can make its command line any size, or make reading it hang.
  run_as_process "$pid" 'head -c 262144 | tr "\n\000" "?\n"' | awk "$PICK_OPTIONS"
done
# shellcheck disable=SC2086 # split into words on purpose
list_descriptors $fds | awk '
  $3 == "/dev/vhost-net" { count[$1]++ }
  END {
    for (pid in count) print "opened", pid, count[pid]
  }'
:
