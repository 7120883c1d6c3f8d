# Runs the script only on a host that has an engine.

# Requests the name of each installed engine.
function container_engine(   k) {
  for (k = 1; k <= ROWS["engines"]; k++) ask(ROW["engines", k])
}
