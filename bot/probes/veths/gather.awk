# Requests the veth pairs if the host has named network namespaces.

# Requests "named" if a network namespace is mounted.
function veths(   k, path) {
  spaces()
  path = "/proc/self/mountinfo"
  for (k = 1; k <= ROWS[path]; k++) {
    if (ROW[path, k] ~ /\/netns\/.* - nsfs /) {
      ask("named")
      return
    }
  }
  say("")
}
