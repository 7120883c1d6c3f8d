# A consumer of the configuration reader that keeps the directives with which Redis saves its data.

# Only statements matter.
function on_line(text) { }

# Prints such a directive.
function on_statement(text) {
  if (tolower(text) ~ /^(save|appendonly)( |$)/) print "kept " text
}
