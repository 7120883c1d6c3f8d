# Prints one row for each retransmitting connection in the output of `ss -tino`.

  function field(name, at, rest) {
    at = index($0, " " name ":"); if (!at) return 0
    rest = substr($0, at + length(name) + 2); sub(/[ ,].*/, "", rest); return rest + 0
  }
  /^[[:blank:]]/ { held = held $0; next }
  { line = $0; if (held != "") look(); held = line }  # look() overwrites $0
  END { if (held != "") look(); if (n > shown) print "more", id, n - shown }
  function look(again, total, part, mss, size, large) {
    $0 = held
    again = 0; if (match($0, /timer:\(on,[^,]*,[0-9]+\)/)) {
      again = substr($0, RSTART, RLENGTH); sub(/.*,/, "", again); again += 0
    }
    total = 0; if (match($0, / retrans:[0-9]+\/[0-9]+/)) {
      split(substr($0, RSTART, RLENGTH), part, "/"); total = part[2]
    }
    if (!again && !total || n++ >= shown) return
    mss = field("mss"); size = field("pmtu")
    if (!size && mss) size = mss + ($5 ~ /^[0-9.]+:|::ffff:/ ? 40 : 60) + (/ ts / ? 12 : 0)
    # many small responses also add up, so most of the data must have been in full-sized segments
    large = field("bytes_acked") >= 4 * mss && 2 * field("bytes_acked") > mss * (field("data_segs_out") - total - field("unacked"))
    print "row", id, $1, $3, $4, $5, again, total, mss, size, field("sacked"), large
  }
