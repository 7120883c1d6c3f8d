# Prints "MTIME PATH" for the newest file of each entry of /etc. `entries` has their names, each between spaces.
NF == 2 && $1 ~ /^[0-9]+$/ && length($1) <= 12 && $2 ~ "^[A-Za-z0-9_./@+-]+$" && length($2) <= 200 {
  entry = $2
  sub(/\/.*/, "", entry)
  if (index(entries, " " entry " ") && (!(entry in written) || $1 + 0 > written[entry] + 0)) {
    written[entry] = $1
    newest[entry] = $2
  }
}
END {
  for (entry in written) print written[entry], "/etc/" newest[entry]
}
