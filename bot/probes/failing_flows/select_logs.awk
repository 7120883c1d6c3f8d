# Selects each owner's logs from a listing, and prints "UID current|older MODE GID PATH" for each.
#
# The first line is the escaped path of the directory that was listed as ".". A path can contain line breaks, but not
# two slashes in a row, so those end an entry. Paths are escaped for `printf %b`, which makes each of them one word.

# Returns the text escaped for `printf %b`.
function escape(text) {
  gsub(/\\/, "&&", text)
  gsub(/ /, "\\0040", text)
  gsub(/\t/, "\\0011", text)
  return text
}
NR == 1 {
  directory = $0
  next
}
path == "" {
  owner = $1
  mode = $2
  group = $3
  written = $4
  $0 = substr($0, length($1 $2 $3 $4) + 5)
}
{ path = path escape($0) }
!sub(/\/\/$/, "", path) {
  path = path "\\n"
  next
}
{
  sub(/^[.]/, "", path)
  age = mode ~ /^d/ || now - written <= CURRENT_SECONDS ? "current" : "older"
  if (count[owner, age]++ < (age == "current" ? MAX_LOGS : MAX_OLDER_LOGS)) {
    print owner, age, mode, group, directory path
  }
  path = ""
}
