# Reduces a keepalived configuration to its includes, variables and VRRP settings before the text leaves the host.
#
# An allowlist, because other lines may contain secrets, and because any process can call itself keepalived and name any
# file as its configuration.

  # Returns whether a keyword is on the allowlist.
  function is_setting(word) {
    return word ~ /^(include[a-z]?|vrrp_(instance|version)|interface|virtual_router_id|priority|version|advert_int)$/ ||
      word ~ /^(use_vmac|nopreempt|virtual_ipaddress(_excluded)?|unicast_peer|track_[a-z]+)$/ ||
      word ~ /^(vrrp_mcast_group[46]|mcast_dst_ip|(virtual|static)_(routes|rules)|static_ipaddress)$/
  }
  # Prints the allowed part of a statement without braces.
  function print_statement(text,   word) {
    sub(/^[ \t]+/, "", text)
    if (!split(text, word)) return
    head = word[1]
    unnamed = 0
    if (is_setting(head)) {
      print substr(text, 1, 300)
    } else if (tracking || head ~ /^([0-9a-fA-F]*[.:][0-9a-fA-F.:\/]+|[0-9a-fA-F.:]*[$][A-Za-z_][A-Za-z0-9_.:\/$]*)$/) {
      print substr(head, 1, 300)
    } else {
      unnamed = 1
    }
  }
  { gsub(/"/, " ") }
  /^[$][A-Za-z0-9_]+=/ {
    # the value may be a whole statement, such as auth_pass with its argument
    sub(/=[ \t]+/, "=")
    print substr($1 (is_setting(substr($1, index($1, "=") + 1)) ? " " $2 : ""), 1, 300)
    next
  }
  !depth && $1 ~ /^(virtual_server|real_server)/ { in_virtual_server = 1 }
  {
    opened = gsub(/[{]/, "{")
    closed = gsub(/[}]/, "}")
    depth += opened - closed
  }
  in_virtual_server {
    if (depth <= 0 && closed) {
      in_virtual_server = 0
      depth = 0
    }
    next
  }
  {
    # The braces of a variable are not a block.
    while (match($0, /[$][{][A-Za-z0-9_]+[}]/)) {
      $0 = substr($0, 1, RSTART) substr($0, RSTART + 2, RLENGTH - 3) substr($0, RSTART + RLENGTH)
    }
    for (rest = $0; brace_at = match(rest, /[{}]/); rest = substr(rest, brace_at + 1)) {
      print_statement(substr(rest, 1, brace_at - 1))
      brace = substr(rest, brace_at, 1)
      print (brace == "{" && unnamed ? "block {" : brace)
      tracking = brace == "{" && head ~ /^track_/
      head = ""
      unnamed = 0
    }
    print_statement(rest)
  }
