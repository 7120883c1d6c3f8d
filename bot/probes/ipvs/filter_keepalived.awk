# Reduces a keepalived configuration to its virtual servers, and keeps the line numbers.
#
# An allowlist, because checkers may contain credentials. It prints one line per input line to preserve line numbers,
# and `unresolved` for templates that only keepalived can expand.

  BEGIN { MARKS_PATTERNS = 1 }
  { sub(/[ \t]+$/, "") }
  /^include/ {
    print ($2 ~ /[{$~\\]/ ? "unresolved" : $1 " " $2)
    next
  }
  /^[$][A-Za-z0-9_]+=/ {
    print (/=[0-9a-fA-F]*[.:][0-9a-fA-F.: ]+$/ || (/=[0-9]+$/ && !/=....../) ? $0 : "")
    next
  }
  /^[$~]/ {
    print "unresolved"
    next
  }
  { gsub(/"[^"]*"/, "") }
  /^((virtual|real|sorry)_server|lvs_timeouts|inhibit_on_failure|protocol|fwmark|track_file|connect_(ip|port))/ ||
      /^([A-Z]+_(CHECK|GET)|[0-9a-fA-F]*[.:][-0-9a-fA-F.:\/]+)([ \t{]|$)/ {
    while (match($0, /[$][{][A-Za-z0-9_]+[}]/)) {
      $0 = substr($0, 1, RSTART) substr($0, RSTART + 2, RLENGTH - 3) substr($0, RSTART + RLENGTH)
    }
    head = $0
    sub(/[{}].*/, "", head)
    gsub(/[^{}]/, "")
    print substr(head $0, 1, 200)
    kept = 1
    next
  }
  /^[^{]/ { kept = 0 }
  {
    gsub(/[$][{][^}]*[}]/, "")
    gsub(/[^{}]/, "")
    if (!kept) sub(/^[{]/, "block {")
    print substr($0, 1, 200)
  }
