# Reduces the samples of each process's threads to "threads PID ALL LASTING BLOCKED STOPPED WCHAN".
#
# ALL is their latest number. The other counts cover the threads that are in all samples.

/^\/proc/ {
  split($0, part, "[/:]")
  thread = part[3] " " part[5]
  if (part[6] == "wchan") wchan[thread] = part[7]
  else if (sub(/.*\) /, "")) state[thread] = $1 # the last match wins: a name may contain newlines
  next
}
{
  samples++
  split("", count)
  for (thread in state) {
    split(thread, part)
    total[part[1]] = ++count[part[1]]
    seen[thread]++
    if (state[thread] ~ /[Tt]/ || wchan[thread] ~ /freezer|refrigerator/) stops[thread]++
    else if (state[thread] == "D") blocks[thread]++
  }
  split("", state)
}
END {
  for (thread in seen) {
    split(thread, part)
    pid = part[1]
    lasting[pid] += seen[thread] == samples
    stopped[pid] += stops[thread] == samples
    blocked[pid] += blocks[thread] == samples
    if (blocks[thread] == samples && wchan[thread] ~ /^[_a-zA-Z]/) blocked_in[pid] = wchan[thread]
  }
  for (pid in total) print "threads", pid, total[pid], lasting[pid], blocked[pid], stopped[pid], blocked_in[pid]
}
