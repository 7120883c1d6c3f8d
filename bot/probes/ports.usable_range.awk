# Computes how many ephemeral ports are usable.

# Returns "PID LOW HIGH USABLE TW_REUSE TIMESTAMPS SOCKETS", or "" without a range.
function ports_range(pid, range, reserved, reuse, timestamps, sockets,   word, end, n, i, usable, low, high, reserved_ranges) {
  if (split(range, word, " ") < 2) return ""
  usable = word[2] - word[1] + 1; n = split(reserved, reserved_ranges, ",")
  for (i = 1; i <= n; i++) {
    if (split(reserved_ranges[i], end, "-") < 2) end[2] = end[1]
    low = end[1] + 0; if (low < word[1] + 0) low = word[1] + 0
    high = end[2] + 0; if (high > word[2] + 0) high = word[2] + 0
    if (end[1] != "" && high >= low) usable -= high - low + 1
  }
  return pid " " word[1] " " word[2] " " usable " " reuse " " timestamps " " sockets
}
