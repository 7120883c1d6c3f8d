# Finds the QEMU processes.

function vhost(   k, n, many) {
  n = processes()
  for (k = 1; k <= n; k++) if (NAME[PROC[k]] ~ /^(qemu|kvm$)/ && many++ < 300) ask(PROC[k])
  if (!many) say("absent")
}
