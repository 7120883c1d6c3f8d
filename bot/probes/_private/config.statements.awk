# A consumer of the configuration reader that prints "LINE TEXT" for each line that has more than a comment.

# Prints a line, up to the limit.
function on_line(text) {
  if (LINE_NUMBER == 1) SHOWN_LINES = 0
  if (text ~ /^[ \t]*$/) return
  if (++SHOWN_LINES <= MAX_LINES) print LINE_NUMBER, substr(text, 1, MAX_LINE_LENGTH)
  else if (SHOWN_LINES == MAX_LINES + 1) print "truncated"
}

# Only lines matter.
function on_statement(text) { }
