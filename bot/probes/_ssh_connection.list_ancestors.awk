# Lists processes with all their ancestors.

# Prints the processes and their ancestors, and returns the paths of their environ files.
function units_list_ancestors(pids,   n, lowest, pid, at, line, part, field, environ_files) {
  for (n = split(pids, lowest); n; n--) for (pid = lowest[n]; pid != 0; pid = field[2]) {
    at = "/proc/" pid; line = ""
    while ((getline part <(at "/stat")) > 0) line = line part " " # a name may contain newlines
    close(at "/stat"); if (line == "") break
    gsub(/\r/, " ", line); say("way process " line); environ_files = environ_files " " at "/environ"
    sub(/.*\) /, "", line); split(line, field)
  }
  return environ_files
}
