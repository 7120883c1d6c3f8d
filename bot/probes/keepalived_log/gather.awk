# Selects the keepalived processes that the probe `keepalived` found.

# Requests the pids, or prints "absent".
function keepalived_log(   record_count, pids, records) {
  if ((record_count = read_records("keepalived", records))) pids = records[record_count]
  if (pids == "") say("absent")
  else ask(pids)
}
