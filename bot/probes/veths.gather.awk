# Requests the veth pairs if the host has named network namespaces.
#
# Only mounts of namespaces are read here. Without a named namespace there is nothing to check, and the script does not
# run.

function veths(   k, path) {
  spaces(); path = "/proc/self/mountinfo"
  for (k = 1; k <= ROWS[path]; k++) if (ROW[path, k] ~ /\/netns\/.* - nsfs /) { ask("named"); return }
  say("")
}
