# Prints "FILE:TEXT" for each "kept TEXT" of a reader, with each included file in the place of its include.
#
# It prints nothing and fails if a file was not read, because any statement could be overridden there.

# Prints the rows of an entry.
function print_entry(entry,   k, row) {
  for (k = 1; k <= ROW_COUNT[entry]; k++) {
    row = ROW[entry, k]
    if (sub(/^include /, "", row)) print_entry(row)
    else print row
  }
}
/^guessed/ { print ":0:guessed" }
/^unread / { has_failed = 1 }
/^entry / {
  current = substr($0, 7)
  ROW_COUNT[current] = 0
  if (current ~ /^main/) ROW["", ++ROW_COUNT[""]] = "include " current
}
/^file / {
  # a colon ends the name in the output
  file = substr($0, 6)
  gsub(/[\001-\037\177:]/, "?", file)
}
/^include / { ROW[current, ++ROW_COUNT[current]] = $0 }
/^kept / { ROW[current, ++ROW_COUNT[current]] = file ":" substr($0, 6) }
END {
  if (has_failed) exit 1
  print_entry("")
}
