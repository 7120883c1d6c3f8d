# Prints "error LOG COUNT NEWEST OLDEST MESSAGE" for each distinct network error in a log. NEWEST and OLDEST are ages in
# seconds. It follows read_lines.awk, and unlike find_limits.awk it has no thresholds.

# Returns the gateway error and HAProxy's termination state in a line of an access log, or "".
function describe_request(line,   status, state) {
  if (match(line, /(HTTP\/[0-9.]+"|[0-9]\/[-+]?[0-9]+) 50[234] /)) status = "HTTP " substr(line, RSTART + RLENGTH - 4, 3)
  if (match(line, / [sSR][QCHD]([-A-Z][-A-Z])? [0-9]+\/[0-9]+\/[0-9]+\/[0-9]+\/[+]?[0-9]+ /)) {
    state = "termination state " substr(line, RSTART + 1, 2)
  }
  return status (status != "" && state != "" ? ", " : "") state
}

# Returns whether a line in lower case has a network error. What classify blames on clients is left out here too.
function is_error(line) {
  if (classify(line)) return 1
  return line !~ /preauth|sshd|client|status=deferred|postfix\/smtp|no route to host/ && line ~ tolower(MORE_ERRORS)
}
match($0 " ", /[0-9][0-9]:[0-9][0-9]:[0-9][0-9][^:]/) {
  last_clock[source] = seconds_of_day(substr($0, RSTART, 8))
  last_date[source] = RSTART > 11 ? substr($0, RSTART - 11, 11) : substr($0, 1, RSTART - 1)
  text = /^[{]"log":/ ? substr($0, 9) : substr($0, RSTART + 8)
  message = describe_request($0)
  if (message == "" && source !~ /access/ && is_error(tolower(redact(text)))) message = describe(redact(text), text)
  if (message == "") next
  MATCH_LOG[++MATCHES] = source
  MATCH_TEXT[MATCHES] = message
  MATCH_CLOCK[MATCHES] = last_clock[source]
  MATCH_DATE[MATCHES] = last_date[source]
}
END {
  for (k = MATCHES; k > 0; k--) {
    age = match_age(k)
    if (age < 0 || age > LOOK_BACK_SECONDS) continue
    key = MATCH_LOG[k] SUBSEP MATCH_TEXT[k]
    if (!(key in error_count)) {
      if (++distinct[MATCH_LOG[k]] > MAX_MESSAGES) continue
      newest_age[key] = age
    }
    error_count[key]++
    oldest_age[key] = age
  }
  for (key in error_count) {
    split(key, part, SUBSEP)
    print "error", part[1], error_count[key], newest_age[key], oldest_age[key], part[2]
  }
}
