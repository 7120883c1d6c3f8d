# Finds the QEMU processes.

# Requests the pids, or prints "absent".
function vhost(   k, process_count, found) {
  process_count = processes()
  for (k = 1; k <= process_count; k++) {
    if (NAME[PROC[k]] ~ /^(qemu|kvm$)/ && found++ < 300) ask(PROC[k])
  }
  if (!found) say("absent")
}
