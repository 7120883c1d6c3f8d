# Computes how many ephemeral ports are usable.

# Returns "PID LOW HIGH USABLE TW_REUSE TIMESTAMPS SOCKETS", or "" without a range.
function ports_range(pid, range, reserved, reuse, timestamps, sockets,   range_ends, reserved_ends, range_count, i,
    usable, low, high, reserved_ranges) {
  if (split(range, range_ends, " ") < 2) return ""
  usable = range_ends[2] - range_ends[1] + 1
  range_count = split(reserved, reserved_ranges, ",")
  for (i = 1; i <= range_count; i++) {
    if (split(reserved_ranges[i], reserved_ends, "-") < 2) reserved_ends[2] = reserved_ends[1]
    low = reserved_ends[1] + 0
    if (low < range_ends[1] + 0) low = range_ends[1] + 0
    high = reserved_ends[2] + 0
    if (high > range_ends[2] + 0) high = range_ends[2] + 0
    if (reserved_ends[1] != "" && high >= low) usable -= high - low + 1
  }
  return pid " " range_ends[1] " " range_ends[2] " " usable " " reuse " " timestamps " " sockets
}
