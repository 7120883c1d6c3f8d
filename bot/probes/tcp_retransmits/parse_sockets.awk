# Prints one row for each retransmitting connection in the output of `ss -tino`.

  # Returns the value of NAME:NUMBER in the current row, or 0.
  function field(name,   at, rest) {
    at = index($0, " " name ":")
    if (!at) return 0
    rest = substr($0, at + length(name) + 2)
    sub(/[ ,].*/, "", rest)
    return rest + 0
  }
  /^[[:blank:]]/ {
    row = row $0
    next
  }
  {
    # print_socket() overwrites $0
    line = $0
    if (row != "") print_socket()
    row = line
  }
  END {
    if (row != "") print_socket()
    if (socket_count > shown) print "more", id, socket_count - shown
  }
  # Prints the socket in `row` if it has retransmitted.
  function print_socket(   retransmitted, total, part, mss, mtu, sent_full_segments, state, send_queue, local_end,
      peer_end) {
    $0 = row
    state = $1
    send_queue = $3
    local_end = $4
    peer_end = $5
    retransmitted = 0
    if (match($0, /timer:\(on,[^,]*,[0-9]+\)/)) {
      retransmitted = substr($0, RSTART, RLENGTH)
      sub(/.*,/, "", retransmitted)
      retransmitted += 0
    }
    total = 0
    if (match($0, / retrans:[0-9]+\/[0-9]+/)) {
      split(substr($0, RSTART, RLENGTH), part, "/")
      total = part[2]
    }
    if (!retransmitted && !total || socket_count++ >= shown) return
    mss = field("mss")
    mtu = field("pmtu")
    # The IP and TCP headers take 40 bytes, or 60 with IPv6, and timestamps another 12.
    if (!mtu && mss) mtu = mss + (peer_end ~ /^[0-9.]+:|::ffff:/ ? 40 : 60) + (/ ts / ? 12 : 0)
    # many small responses also add up, so most of the data must have been in full-sized segments
    sent_full_segments = field("bytes_acked") >= 4 * mss &&
      2 * field("bytes_acked") > mss * (field("data_segs_out") - total - field("unacked"))
    print "row", id, state, send_queue, local_end, peer_end, retransmitted, total, mss, mtu, field("sacked"),
      sent_full_segments
  }
