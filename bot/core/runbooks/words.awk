# Functions that the gate and the parser of the declarations share. Both set NUMBER, the pattern of a number.

# Returns the text as one quoted shell word.
function quote(text,   part_count, part, k, escaped) {
  part_count = split(text, part, "'")
  escaped = part[1]
  for (k = 2; k <= part_count; k++) escaped = escaped "'\\''" part[k]
  return "'" escaped "'"
}

# Returns an address or network as "SIZE:BITS", or "" if it is invalid.
function bits(text,   part, part_count, size, group, k, position, value, width, zero_groups, binary) {
  part_count = split(text, part, "/")
  text = part[1]
  size = text ~ /:/ ? 128 : 32
  width = size == 32 ? 8 : 16
  if (part_count > 2 || part_count == 2 && (part[2] !~ "^(" NUMBER ")$" || part[2] + 0 > size)) return ""
  # "::" stands for the missing groups of zeros.
  if (k = index(text, "::")) {
    for (position = split(text, group, ":"); position < 9; position++) zero_groups = zero_groups ":0"
    text = substr(text, 1, k - 1) zero_groups ":" substr(text, k + 2)
    sub(/^:/, "0:", text)
    sub(/:$/, ":0", text)
  }
  if (split(text, group, size == 32 ? "." : ":") != size / width) return ""
  for (k = size / width; k; k--) {
    if (group[k] !~ (size == 32 ? "^(" NUMBER ")$" : "^[0-9a-fA-F]+$")) return ""
    value = size == 32 ? group[k] + 0 : 0
    for (position = 1; size == 128 && position <= length(group[k]); position++) {
      value = value * 16 + index("0123456789abcdef", tolower(substr(group[k], position, 1))) - 1
    }
    for (position = 0; position < width; position++) {
      binary = (value % 2 ? "1" : "0") binary
      value = int(value / 2)
    }
    if (value) return "" # the group is too large for its width
  }
  return size ":" substr(binary, 1, part_count == 2 ? part[2] + 0 : size)
}
