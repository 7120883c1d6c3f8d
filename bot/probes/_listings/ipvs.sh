# Prints the IPVS table and timeouts of every namespace that has a virtual service.

# ipvsadm would load the kernel module.
[ -e /proc/net/ip_vs ] || {
  echo absent
  exit 0
}
find_members
# shellcheck disable=SC2016 # this is code for another program
in_each_namespace sh -c '
  grep -E "^(TCP|UDP|SCTP|FWM) |^  -> [0-9A-F[]" /proc/net/ip_vs || exit
  # /proc has the persistence in jiffies, whose length depends on the kernel.
  ! grep -q " persistent " /proc/net/ip_vs || ipvsadm -Ln 2>/dev/null | sed -n "/ persistent /s/^/seconds /p"
  set -f
  echo timeouts $(ipvsadm -Ln --timeout 2>&1)'
