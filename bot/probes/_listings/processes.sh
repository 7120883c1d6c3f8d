# Functions that read the descriptors of every process, and describe some of the processes.

# Prints a line for every descriptor: the directory /proc/PID/fd, padded to 32 characters, and the start of its target.
# A file name can contain line breaks, but it is cut too short to imitate such a line.
list_all_descriptors() {
  if find /dev/null -printf '' 2>/dev/null; then # GNU find is much cheaper than ls
    printf '%s\n' /proc/[0-9]*/fd |
      xargs sh -c 'exec find "$@" -mindepth 1 -printf "%-32h%.20l\n" 2>/dev/null' sh
  else
    list_descriptors /proc/[0-9]*/fd | awk '{ printf "%-32s%.20s\n", "/proc/" $1 "/fd", $3 }'
  fi
}

# Prints an empty line, $members, another empty line, and the files that describe the processes whose pids it reads.
# shellcheck disable=SC2154 # set by find_members
describe_processes() {
  printf '\n%s\n\n' "$members"
  awk '{ print "/proc/" $1 "/stat", "/proc/" $1 "/limits", "/proc/" $1 "/cgroup" }' |
    xargs grep -sHE "$STAT_LINES"'|^(Max open files|0:|[0-9]+:[^:]*(name=systemd|memory|pids|cpu))' /dev/null
  return 0
}
