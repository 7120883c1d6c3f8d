# Prints "LINE TEXT" for each line of a configuration that is no comment, and "include PATTERN" for what it includes.

NR > MAX_LINES {
  print "truncated"
  exit
}
/^[ \t\r]*(#|;|\/\/|$)/ { next }
{
  print NR, substr($0, 1, MAX_LINE_LENGTH)
  sub(/#.*/, "")
  gsub(/[\t\r"']/, " ")
  count = split($0, statement, /[;}{]/)
  for (i = 1; i <= count; i++) {
    text = statement[i]
    if (!match(tolower(text), /^ *(include(optional|_dir|_if_exists|-toplevel)?|import|conf-(file|dir)|source(-directory)?)[ :=]+/)) {
      continue
    }
    keyword = substr(text, 1, RLENGTH)
    text = substr(text, RLENGTH + 1)
    sub(/[ ,].*/, "", text)
    # In HAProxy's files, `source` sets an address.
    if (text != "" && (keyword !~ /source/ || text ~ /\/|[.]d$/)) print "include " text
  }
}
