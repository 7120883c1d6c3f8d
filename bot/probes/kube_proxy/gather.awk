# Finds the processes that make this host a Kubernetes node. k3s and MicroK8s (kubelite) have kube-proxy built in.

# Requests "PID STATE" for each process, or prints "absent".
function kube_proxy(   k, process_count, found) {
  process_count = processes()
  for (k = 1; k <= process_count; k++) {
    if (NAME[PROC[k]] ~ /^(kube-proxy|kubelet|kubelite|k3s.*)$/) {
      found = 1
      if (NAME[PROC[k]] == "kube-proxy") ask(PROC[k] " " substr(AFTER[PROC[k]], 1, 1))
      else ask(PROC[k] (NAME[PROC[k]] == "kubelet" ? " -" : " embedded"))
    }
  }
  if (!found) say("absent")
}
