# Finds the running time daemons.

function clock(   k, names) {
  for (k = processes(); k; k--) if (NAME[PROC[k]] ~ /^(chronyd|ntpd|systemd-timesyn)$/) names = names " " NAME[PROC[k]]
  ask("running" names)
}
