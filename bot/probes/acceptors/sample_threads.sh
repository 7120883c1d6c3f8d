# Samples the threads of the processes that should accept from a nearly full queue.
# shellcheck disable=SC2086 # split into words on purpose

awk "$READ_RECORDS"'BEGIN {
  index_records("accepts", owner)
  count = read_records("queued", records)
  for (i = 1; i <= count; i++) {
    split(records[i], field)
    queued[field[2]] = 1
  }
  for (inode in queued) {
    if (!(inode in owner)) print "unowned", inode
  }
}'
# the known owners and their children: workers inherit the socket from their parent
fd_directories=$(list_processes | awk "$READ_RECORDS"'
  BEGIN {
    for (i = read_records("accepts", records); i; i--) {
      split(records[i], field)
      holder[field[2]] = 1
    }
  }
  $1 in holder || $2 in holder { print "/proc/" $1 "/fd" }' | head -n 256)
[ -n "$fd_directories" ] || {
  echo none
  exit 0
}
holders=$(list_descriptors $fd_directories | awk "$READ_RECORDS"'
  BEGIN {
    index_records("accepts", owner)
    for (inode in owner) queued["socket:[" inode "]"] = inode
  }
  { count[$1]++ }
  $3 in queued && !(($1, $3) in seen) && row_count < 32 {
    seen[$1, $3] = 1
    row[++row_count] = $1 " " queued[$3]
  }
  END {
    for (i = 1; i <= row_count; i++) {
      split(row[i], word)
      print "holds", row[i], count[word[1]]
    }
  }')
printf '%s\n' "$holders"
files= process_files= groups=
set -- $holders
while [ $# -ge 4 ]; do
  pid=$2
  case $files in
    *" /proc/$pid/task/"*) ;;
    *)
      files="$files /proc/$pid/task/*/stat /proc/$pid/task/*/wchan"
      process_files="$process_files /proc/$pid/limits /proc/$pid/comm" groups="$groups /proc/$pid/cgroup"
      ;;
  esac
  shift 4
done
grep -sH '' $process_files /dev/null | grep -E '^/proc/[0-9]+/(comm:|limits:Max open files)'
[ -z "$groups" ] || may_read files || groups=

# Prints "throttled PID PERIODS" for the cgroups in $groups. The owner of a cgroup chooses the names below it.
print_throttled() {
  [ -z "$groups" ] || grep -sH '' $groups | run_as_nobody "$COUNT_THROTTLED" | grep -xE 'throttled( [0-9]{1,19}){2}'
}

print_throttled
for round in 1 2 3; do
  echo $files | xargs grep -sH '' /dev/null
  echo sampled
  [ $round = 3 ] || sleep 0.2 2>/dev/null || sleep 1
done | awk "$SUMMARIZE_THREADS"
print_throttled
: # without a CPU quota, the last grep finds nothing
