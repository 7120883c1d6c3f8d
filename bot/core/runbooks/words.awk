# Functions that the gate and the parser of the declarations share. Both set NUMBER, the pattern of a number.

# Returns the text as one quoted shell word.
function quote(text,   n, part, k, out) {
  n = split(text, part, "'"); out = part[1]
  for (k = 2; k <= n; k++) out = out "'\\''" part[k]
  return "'" out "'"
}

# Returns an address or network as "SIZE:BITS", or "" if it is invalid.
function bits(text,   part, n, size, group, k, m, value, width, digits, out) {
  n = split(text, part, "/"); text = part[1]; size = text ~ /:/ ? 128 : 32; width = size == 32 ? 8 : 16
  if (n > 2 || n == 2 && (part[2] !~ "^(" NUMBER ")$" || part[2] + 0 > size)) return ""
  # "::" stands for the missing groups of zeros.
  if (k = index(text, "::")) {
    for (m = split(text, group, ":"); m < 9; m++) digits = digits ":0"
    text = substr(text, 1, k - 1) digits ":" substr(text, k + 2); sub(/^:/, "0:", text); sub(/:$/, ":0", text)
  }
  if (split(text, group, size == 32 ? "." : ":") != size / width) return ""
  for (k = size / width; k; k--) {
    if (group[k] !~ (size == 32 ? "^(" NUMBER ")$" : "^[0-9a-fA-F]+$")) return ""
    value = size == 32 ? group[k] + 0 : 0
    for (m = 1; size == 128 && m <= length(group[k]); m++)
      value = value * 16 + index("0123456789abcdef", tolower(substr(group[k], m, 1))) - 1
    for (m = 0; m < width; m++) { out = (value % 2 ? "1" : "0") out; value = int(value / 2) }
    if (value) return "" # the group is too large for its width
  }
  return size ":" substr(out, 1, n == 2 ? part[2] + 0 : size)
}
