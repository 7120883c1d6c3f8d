# Selects the host's namespace and those in $sysctl_namespaces, where 0 stands for all.

# Requests "NAMESPACE PID" for each selected namespace.
function sysctl_keys(   i, ids) {
  ids = " " ENVIRON["sysctl_namespaces"] " "
  for (i = 1; i <= SPACES; i++) {
    if (i == OWN || index(ids, " 0 ") || index(ids, " " ID[i] " ")) ask(ID[i] " " PID[i])
  }
}
