# Prints the state of every bond.

# Prints "PATH:LINE" for each bond's file, or "none".
function bonding(   k, path, found) {
  for (path in ROWS) {
    if (path ~ /^\/proc\/[0-9]+\/net\/bonding\/[^\/]+$/) found = 1
  }
  if (!found) {
    say("none")
    return
  }
  spaces()
  for (path in ROWS) {
    if (path ~ /^\/proc\/[0-9]+\/net\/bonding\/[^\/]+$/) {
      for (k = 1; k <= ROWS[path]; k++) say(path ":" ROW[path, k])
    }
  }
}
