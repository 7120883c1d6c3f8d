# Prints "STATUS FIRST LINE|PERFORMANCE DATA". Performance data follows a "|" in the first line, and continues from the
# next "|" to the end. The other lines stay on the host.

# Adds a line of the check's output to `first` and `data`.
function read_line(line, number,   bar_at) {
  sub(/\r$/, "", line)
  bar_at = index(line, "|")
  if (number == 1) first = substr(bar_at ? substr(line, 1, bar_at - 1) : line, 1, 500)
  if (in_data) {
    data = data " " line
  } else if (bar_at) {
    data = data " " substr(line, bar_at + 1)
    in_data = number > 1
  }
}
NR > 1 { read_line(last_line, NR - 1) }
{ last_line = $0 }
END {
  if (length(data) > 4000) {
    data = substr(data, 1, 4000)
    sub(/[^ ]*$/, "", data)
  }
  print (last_line ~ /^(timeout:)?[0-9]+$/ ? last_line : 125) " " first "|" data
}
