# Selects the keepalived processes that the probe `keepalived` found.

# Requests the pids, or prints "absent".
function keepalived_log(   n, pids, records) {
  if ((n = read_records("keepalived", records))) pids = records[n]
  if (pids == "") say("absent")
  else ask(pids)
}
