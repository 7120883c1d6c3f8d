# Prints "STATUS FIRST LINE|PERFORMANCE DATA". Performance data follows a "|" in the first line, and continues from the
# next "|" to the end. The other lines stay on the host.

# Adds a line of the check's output to `first` and `data`.
function read_line(line, number,   at) {
  sub(/\r$/, "", line); at = index(line, "|")
  if (number == 1) first = substr(at ? substr(line, 1, at - 1) : line, 1, 500)
  if (in_data) data = data " " line
  else if (at) { data = data " " substr(line, at + 1); in_data = number > 1 }
}
NR > 1 { read_line(last, NR - 1) }
{ last = $0 }
END {
  if (length(data) > 4000) { data = substr(data, 1, 4000); sub(/[^ ]*$/, "", data) }
  print (last ~ /^(timeout:)?[0-9]+$/ ? last : 125) " " first "|" data
}
