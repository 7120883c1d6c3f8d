# Reduces QEMU's arguments, one per line, to the keys that identify the machine and its NICs. Others may be secrets.

# Returns an option's value with only the allowed keys.
function reduce(value,   json, count, part, i, kept) {
  json = sub(/^[{]/, "", value)
  sub(/[}]$/, "", value)
  gsub(/,,/, "?", value) # an escaped comma
  count = split(value, part, ",")
  for (i = 1; i <= count; i++) {
    if (part[i] ~ /^ *"?(id|type|driver|model|netdev|guest|vhost|vhostfds?)(=|" *:)/ || i == 1 && part[i] !~ /[=:]/) {
      kept = kept "," substr(part[i], 1, 100)
    }
  }
  return json ? "{" substr(kept, 2) "}" : substr(kept, 2)
}
option ~ /^--?(name|nic|net|netdev)$/ || option ~ /^--?device$/ && /virtio-net|netdev/ { print option, reduce($0) }
{ option = $0 }
