# Prints the pid in the name of the first fib_trie or if_inet6 file that has the address $wanted as a local one.

BEGIN {
  if (wanted ~ /:/) {
    hex = tolower(hexadecimal(wanted))
    gsub(/[^0-9a-f]/, "", hex)
  }
}
/\|--/ { last = $NF }
hex != "" && $1 == hex || /\/32 host LOCAL/ && last == wanted {
  split(FILENAME, part, "/")
  pid = part[3]
  print pid
  exit
}
