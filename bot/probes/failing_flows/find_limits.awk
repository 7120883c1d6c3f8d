# Prints what each log has said in the past few seconds about a limit, a repeated network error or a failing gateway,
# and the earlier bursts of such messages. `now` is the local time and the Unix time, as in "13:00:10 1767358810".
#
# With `pid` set, it prints the last two such messages of any age instead: a service logs a change of state only once.
#
# The input has the headings `log PATH`, `shared PATH` (syslog) and `directory PATH`, and "|" before every other line.
# The lines of a directory have that form again, with relative paths.

# Returns HH:MM:SS as seconds since midnight.
function seconds_of_day(clock) { return substr(clock, 1, 2) * 3600 + substr(clock, 4, 2) * 60 + substr(clock, 7, 2) }

# Returns the seconds between two times of day.
# On a busy host, a log is read some seconds after `now`, and its last line is newer than that.
function age_by_clock(current, clock,   age) {
  age = (current - clock + 86460) % 86400 - 60
  return age < 0 ? 0 : age
}

# Returns the age of a time of day, modulo half an hour.
# For a log in a third time zone. Only an age of a few seconds can be trusted.
function age_by_minutes(clock) { return (seconds_of_day(now) - clock + 86402) % 1800 - 2 }

# Returns only the digits of a text.
function digits(text) {
  gsub(/[^0-9]/, "", text)
  return text
}

# Returns "logged" for a reached limit, "erring" for a network error, or "".
function classify(text) {
  if (text ~ /connections|connection slots|clients|queries|children|workers|open files|maxconn|maxstartups/ &&
      text ~ /too many|reached|exceeded|not enough|exhausted|no more|are reserved|past maxstartups/ &&
      text !~ /deadline|timeout|timed out|retries/) {
    return "logged"
  }
  # clients and scanners cause these, and a health checker's backend may be down on purpose
  if (text ~ /preauth|authenticat|client (closed|prematurely|timed out)|handshake error from|open[(][)]|kernel:/) {
    return ""
  }
  if (text ~ /status=deferred|postfix\/smtp\[/) return "" # a mail server always has some dead destinations to retry
  # A UDP server reads this error when a client has left. It does not say which peer is unreachable.
  if (text ~ /(read|recv)[^:.]*: no route to host/ && text !~ /connect|dial|upstream|backend|lookup|->/) return ""
  if (text ~ /no (live|healthy|available) (upstream|backend|server)|no server (is )?available/) return "erring"
  if (text ~ /<nosrv>.* (503|sc)/) return pid ? "" : "erring" # one line for each request, without the reason
  if (text ~ /health|probe|check[^a-z]/) return pid && text ~ / down|fail/ ? "erring" : ""
  if (text ~ /upstream|backend/ && text ~ /fail|timed out|too big|invalid|prematurely|verify error|does not match/ ||
      text ~ /connect|bind|send|dial/ && text ~ /refused|timed out|i\/o timeout|permission denied|not permitted|not allowed/ ||
      text ~ /no route to host|network is unreachable|cannot assign requested|already in use|no buffer space/ ||
      text ~ /not be resolved|not resolve|in name resolution|service not known|no such host|server misbehaving/ ||
      text ~ /certificate verify failed|x509: |limiting (requests|connections)|no [^ ]+ entry for host/) {
    return "erring"
  }
}

# Returns a line without the parts that may come from a client.
function redact(line) {
  # what follows these words, and parts of a URL, may be text from a client
  sub(/(, client:|[Ii]nvalid user| for user|"?(GET|POST|PUT|HEAD) |[Pp]assword|[Tt]oken|\\n","stream").*/, "", line)
  gsub(/\/\/[^ \/]*@/, "//", line)
  gsub(/[?][^ ]+/, "", line)
  sub(/^[^A-Za-z[]*/, "", line)
  return substr(line, 1, 200)
}

# Returns a path as one printable word.
function format_log_name(path) {
  gsub(/[\001-\040\177]/, "?", path)
  gsub(/[.][.]\//, "??/", path)
  return substr(path, 1, 200)
}
BEGIN {
  if (pid) getline program <("/proc/" pid "/comm")
}
/^(log|shared|directory) / {
  heading = $1
  source = directory = format_log_name(substr($0, length($1) + 2))
  next
}
$0 == "unreadable" || heading == "directory" && $0 == "|unreadable" {
  if (unreadable++ < 5) print "unreadable", source
  next
}
!sub(/^[|]/, "") { next }
heading == "directory" && /^log / {
  source = format_log_name(directory "/" substr($0, 5))
  next
}
heading == "directory" && !sub(/^[|]/, "") { next }
heading == "shared" && !index($0, " " program "[") { next }
length($0) > 2000 { $0 = substr($0, 1, 2000) }
pid {
  if (!classify(tolower(line = redact($0)))) next
  key = line
  gsub(/[^a-z]/, "", key)
  key = substr(key, length(key) - 19)
  if (key != newest_key) {
    older = newest
    older_source = newest_source
  }
  newest = $0
  newest_source = source
  newest_key = key
  next
}
!match($0 " ", /[0-9][0-9]:[0-9][0-9]:[0-9][0-9][^:]/) { next }
{
  clock = last_clock[source] = seconds_of_day(substr($0, RSTART, 8))
  date = last_date[source] = RSTART > 11 ? substr($0, RSTART - 11, 11) : substr($0, 1, RSTART - 1)
  text = /^[{]"log":/ ? substr($0, 9) : substr($0, RSTART + 8)
  is_new = age_by_minutes(clock) <= 6
  requests[source] += is_new
  # 503 is left out, because a standby answers health checks with it
  if (is_new && match($0, /(HTTP\/[0-9.]+"|[0-9]\/-?[0-9]+) 50[24] /)) {
    kind = "gateway"
    text = "HTTP " substr($0, RSTART + RLENGTH - 4, 3)
  } else if (source ~ /access/ || !(kind = classify(tolower(line = redact(text))))) {
    next
  }
  key = kind == "erring" ? line : ""
  gsub(/[0-9]+/, "", key)
  MATCH_KEY[++MATCHES] = kind " " source SUBSEP key
  MATCH_LOG[MATCHES] = source
  MATCH_TEXT[MATCHES] = text
  MATCH_CLOCK[MATCHES] = clock
  MATCH_DATE[MATCHES] = date
}

# Returns the age of match k in seconds.
# Lines are dated from the last line of their log, which was written within the look-back. Returns -1 if unknown.
function match_age(k,   source, seconds_before, local_age, utc_age, age) {
  source = MATCH_LOG[k]
  seconds_before = last_clock[source] - MATCH_CLOCK[k]
  # Another date is an earlier day, unless two programs write to the log in different formats within a few seconds.
  if (digits(MATCH_DATE[k]) != digits(last_date[source])) {
    if (seconds_before > 6) return -1
    if (seconds_before < -2) seconds_before += 86400
  }
  if (seconds_before < -2) return -1
  local_age = age_by_clock(seconds_of_day(now), last_clock[source])
  utc_age = age_by_clock(substr(now, 10) % 86400, last_clock[source])
  age = local_age < utc_age ? local_age : utc_age
  if (age <= LOOK_BACK_SECONDS) age += seconds_before
  else if ((age = age_by_minutes(last_clock[source]) + seconds_before) > 6) return -1
  return age < 0 ? 0 : age
}

# Groups the matches into `count` and the BURST_ arrays. A burst is one message that repeats without a pause. Those that
# reach into the last six seconds are also counted apart.
function count_matches(   k, key, age, burst, latest) {
  for (k = 1; k <= MATCHES; k++) {
    if ((age = match_age(k)) < 0 || age > LOOK_BACK_SECONDS) continue
    key = MATCH_KEY[k]
    if (age <= 6) {
      last[key] = MATCH_TEXT[k]
      count[key]++
      youngest[key] = age
    }
    if (key ~ /^gateway/) continue
    if (!(key in latest) || BURST_AGE[latest[key]] - age > 3) latest[key] = ++BURSTS
    burst = latest[key]
    BURST_COUNT[burst]++
    BURST_AGE[burst] = age
    BURST_MATCH[burst] = k
    burst_size[key] = BURST_COUNT[burst]
  }
}

# Prints the latest bursts of each log, unless it is still reporting.
function print_bursts(   burst, k, part, is_limit, printed, total) {
  for (burst = BURSTS; burst && total < 20; burst--) {
    k = BURST_MATCH[burst]
    split(MATCH_KEY[k], part, SUBSEP)
    is_limit = part[1] ~ /^logged/
    if (part[1] in best || !is_limit && BURST_COUNT[burst] < 4 || printed[part[1]]++ >= 5) continue
    print "earlier", BURST_AGE[burst], part[1], BURST_COUNT[burst], report(MATCH_LOG[k], MATCH_TEXT[k])
    total++
  }
}

# Returns the description of a line, and prints its quote if that is allowed.
function report(source, text,   message) {
  message = describe(redact(text), text)
  quote_line(source, message, redact(text))
  return message
}
END {
  if (newest != "") {
    before = older == "" ? "" : report(older_source, older)
    message = report(newest_source, newest)
    print "says", pid, (before == "" || before == message ? "" : before " | ") message
  }
  count_matches()
  for (key in last) {
    split(key, part, SUBSEP)
    split(part[1], word, " ")
    # an error counts while it keeps coming, so that the end of a fault is not reported
    if (word[1] != "logged" && (count[key] < 4 || youngest[key] > 2)) continue
    # A health check is refused while its backend restarts. Until that has gone on for longer, it is only a burst.
    if (word[1] == "erring" && tolower(last[key]) ~ /refused/ && count[key] <= 10 && burst_size[key] < 25) continue
    if (word[1] == "gateway" && 10 * count[key] < requests[word[2]]) continue
    if (!(part[1] in best) || count[key] > count[best[part[1]]]) best[part[1]] = key
  }
  for (name in best) {
    if (shown[substr(name, 1, 1)]++ < 5) {
      split(name, word, " ")
      key = best[name]
      message = word[1] == "gateway" ? last[key] : report(word[2], last[key])
      print name, count[key], message
    }
  }
  print_bursts()
}
