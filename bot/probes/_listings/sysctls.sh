# Prints the network sysctls whose paths match one of $sysctl_patterns, in every namespace. Secrets stay on the host.
# shellcheck disable=SC2086,SC2154 # fixed words; set by find_members and prepare_unprivileged

set -f
set -- -path ''
for pattern in ${sysctl_patterns:-}; do set -- "$@" -o -path "$pattern"; done
set +f
set -- -type f \( "$@" \) ! -name '*secret' ! -name '*_key'
[ "${sysctl_only_writable:-0}" = 0 ] || set -- "$@" -perm -200
find_members
prepare_unprivileged
# Containers name their interfaces, so root does not list these directories.
in_each_namespace $unprivileged find /proc/sys/net "$@" -perm -004 -exec grep -H '' {} +
# The few keys that only root may read, such as bpf_jit_harden, apply to the whole host.
printf '%s\n' "$members" | sed -n 's/^self \(.*\)/in \1 self/p'
find /proc/sys/net \( -name conf -o -name neigh \) -prune -o "$@" -perm -400 ! -perm -004 -exec grep -sH '' {} +
exit 0
