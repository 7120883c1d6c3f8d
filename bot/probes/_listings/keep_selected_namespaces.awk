# Precedes choose_namespaces.awk, and leaves it only the host's namespace and those in $sysctl_namespaces.

END {
  selected = " " ENVIRON["sysctl_namespaces"] " "
  for (id in lowest_pid) {
    if (!index(selected, " " id " ")) delete lowest_pid[id]
  }
  for (id in file) {
    if (!index(selected, " " id " ")) delete file[id]
  }
}
