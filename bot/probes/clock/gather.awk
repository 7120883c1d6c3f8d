# Finds the running time daemons.

# Requests "running NAME…" with the names of the time daemons.
function clock(   k, names) {
  for (k = processes(); k; k--) {
    if (NAME[PROC[k]] ~ /^(chronyd|ntpd|systemd-timesyn)$/) names = names " " NAME[PROC[k]]
  }
  ask("running" names)
}
