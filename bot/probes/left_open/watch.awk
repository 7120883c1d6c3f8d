# Watches the queues and descriptor tables in the plan, until every queue has moved or the time is up.

# Returns the seconds since boot.
function uptime(   line) {
  getline line <"/proc/uptime"
  close("/proc/uptime")
  return line + 0
}

# Lists the sockets once more. Returns whether there is anything left to watch.
function take_round(   key, part, answered, inode, needed) {
  round++
  for (key in listings) {
    split(key, part)
    if (part[1] == "tcp") answered = list_tcp(part[2], listings[key])
    else if (part[1] == "udp") answered = list_udp(part[2], listings[key])
    else answered = list_unix(part[2], listings[key])
    # The sockets of a namespace that has ended count as closed.
    if (!answered && proc_value("/proc/" listings[key] "/status", "PPid:") != "") not_listed[key] = 1
  }
  pending_count = track_queues()
  for (inode in pending) needed[space[inode]] = 1
  for (key in listings) {
    split(key, part)
    if (!(part[2] in needed || part[2] in has_table)) delete listings[key]
  }
  return pending_count + table_count
}

# Watches what is left after the first two rounds, and reports it.
function watch(began,   before, after, watch_began, seconds, sampled_seconds, pid) {
  read_descriptors(before)
  select_processes()
  sample_threads(1)
  watch_began = uptime()
  do {
    system("sleep 0.5 2>/dev/null || sleep 1")
    seconds = uptime() - began
    if (!take_round()) return
  } while (seconds < (pending_count ? WATCH_SECONDS : TABLE_SECONDS) || round < 5)
  sample_threads(2)
  sampled_seconds = uptime() - watch_began
  read_descriptors(after)
  report_queues(seconds, sampled_seconds)
  report_descriptors(before, after, sampled_seconds)
  for (pid in named) print "process", pid
}
BEGIN { CONVFMT = "%.20g" }
# Columns: pid, limit, and the namespace as "net:[ID]".
$1 == "table" {
  gsub(/[^0-9]/, "", $4)
  limit[$2] = $3
  table_space[$2] = $4
  has_table[$4] = ++table_count
  listings["tcp " $4] = listings["udp " $4] = listings["unix " $4] = $2
}
$1 == "listeners" {
  only_listeners[$2] = 1
  listings["tcp " $2] = $3
}
$1 ~ /^(tcp|udp|unix)$/ { listings[$1 " " $2] = $3 }
END {
  getline release <"/proc/sys/kernel/osrelease"
  # Before Linux 4.18, a full UDP queue keeps its size while it is being read.
  hides_udp_reads = release ~ /^([23][.]|4[.]([0-9]|1[0-7])[.])/
  # The descriptors of a full table cannot be described without their connections.
  for (key in has_table) delete only_listeners[key]
  if (take_round()) {
    began = uptime()
    system("sleep 0.2 2>/dev/null || sleep 1")
    if (take_round()) watch(began)
  }
  for (key in not_listed) print "not-listed", key
}
