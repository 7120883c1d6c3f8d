# Finds the QEMU processes.

# Requests the pids, or prints "absent".
function vhost(   k, n, found) {
  n = processes()
  for (k = 1; k <= n; k++) if (NAME[PROC[k]] ~ /^(qemu|kvm$)/ && found++ < 300) ask(PROC[k])
  if (!found) say("absent")
}
