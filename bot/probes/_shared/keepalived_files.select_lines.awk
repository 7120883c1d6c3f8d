# Applies the conditions `@ID` and `@^ID` as keepalived does. A line for another router stays as an empty line.

  $1 ~ /^@/ {
    negated = $1 ~ /^@\^/
    applies = (substr($1, 2 + negated) == ENVIRON["CONFIG_ID"] "") != negated
    sub(/^[ \t]*@[^ \t]*[ \t]*/, "")
    if (!applies) $0 = ""
  }
