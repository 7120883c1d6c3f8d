# Finds the keepalived processes.

function keepalived(   k, n, pids) {
  n = SAMPLE == 1 ? processes() : 0
  for (k = 1; k <= n; k++) if (NAME[PROC[k]] ~ /^keepalived(_vrrp)?$/) pids = pids " " PROC[k]
  if (pids != "") carry("keepalived" pids)
  for (k = 1; k <= LINES; k++) if (CARRIED[k] ~ /^keepalived /) pids = substr(CARRIED[k], 11)
  if (pids == "" && !ROWS["/etc/keepalived/keepalived.conf"]) say("absent")
  else ask("keepalived" pids)
}
