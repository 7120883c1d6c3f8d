# Selects the host's namespace and those in $sysctl_namespaces.

# Requests "NAMESPACE PID" for each selected namespace.
function sysctl_keys(   i) {
  for (i = 1; i <= SPACES; i++) {
    if (i == OWN || index(" " ENVIRON["sysctl_namespaces"] " ", " " ID[i] " ")) ask(ID[i] " " PID[i])
  }
}
