# Finds the keepalived processes.

# Requests "keepalived PID…", or prints "absent".
function keepalived(   k, count, pids, records) {
  count = SAMPLE == 1 ? processes() : 0
  for (k = 1; k <= count; k++) {
    if (NAME[PROC[k]] ~ /^keepalived(_vrrp)?$/) pids = pids " " PROC[k]
  }
  if (pids != "") carry("keepalived" pids)
  if ((count = read_records("keepalived", records))) pids = " " records[count]
  if (pids == "" && !ROWS["/etc/keepalived/keepalived.conf"]) say("absent")
  else ask("keepalived" pids)
}
