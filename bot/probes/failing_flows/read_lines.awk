# Begins a program that reads logs: later rules get each line in $0, and its log in `source`.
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
      text ~ /(connect|connect[(][)]|dns lookup) failed/ ||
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
