# Prints "log NAME" and the lines of each log, each after "| ". It follows the log readers' `PARSE_LINES`.
#
# "older SECONDS" says that the log has older lines, and gives the age of the first printed one, or -1.

# Prints the current log, if it has any line.
function search_log(   k, has_name) {
  for (k = 1; k <= LINES; k++) {
    if (LINE[k] == "" || LINE[k] ~ /^-- (No entries|Logs begin|Journal begins)/) continue
    if (!has_name++) {
      print "log " SOURCE
      if (IS_TRUNCATED) printf "older %.0f\n", find_age(k)
    }
    print "| " substr(unwrap(LINE[k]), 1, MAX_LINE_LENGTH)
  }
}
