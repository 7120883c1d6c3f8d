# Prints `target ADDRESS[:PORT[-PORT]]` for each IPv4 destination of a DNAT rule, and `target ?` for any other form.

/--to-destination |(^|[ \t])dnat / && !/dnat ip6 |dnat to \[|ct status dnat/ {
  target = "?"
  if (match($0, /(--to-destination|dnat (ip )?to) [0-9]+[.][0-9.]+(:[0-9]+(-[0-9]+)?)?([ \/]|$)/)) {
    target = substr($0, RSTART, RLENGTH)
    sub(/[ \/]$/, "", target)
    sub(/.* /, "", target)
  }
  if (!(target in seen) && ++targets > most) target = "?"
  if (!(target in seen)) print "target " target
  seen[target]
}
