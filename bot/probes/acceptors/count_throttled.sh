# Prints "throttled PID PERIODS" for the lines of `grep -H '' /proc/PID/cgroup`. It runs without privileges.

while IFS=: read -r file id controllers path; do
  case $id,$controllers in
    0,) group=/sys/fs/cgroup$path ;;
    *,*cpuacct* | *,cpu) group=/sys/fs/cgroup/cpu$path ;;
    *) continue ;;
  esac
  pid=${file#/proc/}
  with_file "$group/cpu.stat" sed -n "s/^nr_throttled /throttled ${pid%/cgroup} /p"
done
