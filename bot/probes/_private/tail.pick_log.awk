# A consumer of the configuration reader that keeps the path of Redis's log.

# Only statements matter.
function on_line(text) { }

# Prints the argument of `logfile`.
function on_statement(text) {
  gsub(/\003/, " ", text)
  if (sub(/^logfile */, "", text)) print "kept " text
}
