# Selects the keepalived processes that the probe `keepalived` found.

function keepalived_log(   k, pids) {
  for (k = 1; k <= LINES; k++) if (CARRIED[k] ~ /^keepalived /) pids = substr(CARRIED[k], 12)
  if (pids == "") say("absent")
  else ask(pids)
}
