# Finds the keepalived processes.

# Requests "keepalived PID…", or prints "absent".
function keepalived(   k, n, pids, records) {
  n = SAMPLE == 1 ? processes() : 0
  for (k = 1; k <= n; k++) if (NAME[PROC[k]] ~ /^keepalived(_vrrp)?$/) pids = pids " " PROC[k]
  if (pids != "") carry("keepalived" pids)
  if ((n = read_records("keepalived", records))) pids = " " records[n]
  if (pids == "" && !ROWS["/etc/keepalived/keepalived.conf"]) say("absent")
  else ask("keepalived" pids)
}
