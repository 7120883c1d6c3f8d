# Formats an address as IPVS prints it.

  # Returns an IPv4 or IPv6 address as IPVS prints it.
  function hexadecimal(to,   part, m, i, k, hex) {
    if (to !~ /:/) { split(to, part, "."); return sprintf("%02X%02X%02X%02X", part[1], part[2], part[3], part[4]) }
    # IPVS does not abbreviate IPv6 addresses
    sub(/^:/, "", to); sub(/:$/, "", to); m = split(to, part, ":")
    for (i = 1; i <= m; i++) for (k = part[i] == "" ? 9 - m : 1; k; k--)
      hex = hex ":" substr("0000" part[i], length(part[i]) + 1)
    return "[" substr(hex, 2) "]"
  }
