# Reports whether a kernel module is loaded or can be.
#
# Bit 16 of CapEff is CAP_SYS_MODULE, which containers lack. Some distributions keep their modules elsewhere, so a
# module is only missing if there is an index without it.

# Prints loaded, builtin, disabled, missing, blocked or loadable.
# Arguments: module.
module_state() {
  read -r release </proc/sys/kernel/osrelease
  index=/lib/modules/$release/modules
  if [ -d "/sys/module/$1" ]; then
    echo loaded
  elif grep -sq "/$1[.]ko" "$index.builtin"; then
    echo builtin
  elif [ ! -e /proc/modules ] || grep -sqx 1 /proc/sys/kernel/modules_disabled ||
    ! grep -qE '^CapEff:.*[13579bdf]....$' /proc/self/status; then
    echo disabled
  elif [ -r "$index.dep" ] && ! grep -q "^[^:]*/$1[.]ko" "$index.dep"; then
    echo missing
  elif grep -rsqE "^[[:blank:]]*install[[:blank:]]+$1[[:blank:]]+[/a-z]*(true|false)" /etc/modprobe.d; then
    echo blocked
  else
    echo loadable
  fi
}
