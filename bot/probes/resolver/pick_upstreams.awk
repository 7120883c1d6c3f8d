# Prints the upstream servers in the configuration of a local DNS server, except those on ports other than 53.

{ inside = inside || /^[ \t]*forwarders[ \t{]/ }
/^[ \t]*(#|\/\/|server=\/)/ || !inside && !/^[ \t]*(nameserver[ \t]|server=|forward-addr:)/ { next }
{
  sub(/^[ \t]*(nameserver|server=|forward-addr:|forwarders)/, "")
  count = split($0, word, /[ \t{};]+/)
  for (i = 1; i <= count; i++) {
    sub(/[#@]53$/, "", word[i])
    print word[i]
  }
  if (/}/) inside = 0
}
