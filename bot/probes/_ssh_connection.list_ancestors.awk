# Lists processes with all their ancestors.

function units_above(pids,   n, lowest, pid, at, line, part, field, places) { # prints them and their ancestors
  for (n = split(pids, lowest); n; n--) for (pid = lowest[n]; pid != 0; pid = field[2]) {
    at = "/proc/" pid; line = ""
    while ((getline part <(at "/stat")) > 0) line = line part " " # a name may contain newlines
    close(at "/stat"); if (line == "") break
    gsub(/\r/, " ", line); say("way process " line); places = places " " at "/environ"
    sub(/.*\) /, "", line); split(line, field)
  }
  return places
}
