# Prints "include PATTERN" for each include of keepalived's configuration files, or "include ?" if it is not a plain path.

/^[ \t]*[#!]/ || !/(^|[ \t=}])include[a-z]?[ \t]/ { next }
{
  sub(/[ \t\r]+([#!].*)?$/, "")
  if (NF != 2 || $1 !~ /^include/ || $2 ~ /[$\\{}"'~]/) {
    print "include ?"
    next
  }
  # A relative path starts at the file that includes it.
  directory = FILENAME
  sub(/[^\/]*$/, "", directory)
  print "include " ($2 ~ /^\// ? "" : directory) $2
}
