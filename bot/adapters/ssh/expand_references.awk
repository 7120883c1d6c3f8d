# Prints the text that packing.py has encoded. The first `known` lines of the input are only there to be referred to.
# "@FIRST COUNT" repeats earlier lines, and "@@" precedes a line that begins with "@".
NR <= known {
  lines[++total] = $0
  next
}
/^@[0-9]/ {
  first = substr($1, 2) + 0
  for (i = 0; i < $2 + 0; i++) print (lines[++total] = lines[first + i])
  next
}
{
  sub(/^@@/, "")
  print (lines[++total] = $0)
}
