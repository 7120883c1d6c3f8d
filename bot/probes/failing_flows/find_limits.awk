# Prints what each log has said in the past few seconds about a limit, a repeated network error or a failing gateway.
#
# With `pid` set, it prints the last two such messages of any age instead: a service logs a change of state only once.
#
# The input has the headings `log PATH`, `shared PATH` (syslog) and `directory PATH`, and "|" before every other line.
# The lines of a directory have that form again, with relative paths.

# Only minutes and seconds are compared, so the log's date format and time zone do not matter.
function second(clock) { return substr(clock, 1, 2) * 60 + substr(clock, 4, 2) }
function classify(text) {
  if (text ~ /connections|connection slots|clients|queries|children|workers|open files|maxconn|maxstartups/ &&
    text ~ /too many|reached|exceeded|not enough|exhausted|no more|are reserved|past maxstartups/ &&
    text !~ /deadline|timeout|timed out|retries/) return "logged"
  # clients and scanners cause these, and a health checker's backend may be down on purpose
  if (text ~ /preauth|authenticat|client (closed|prematurely|timed out)|handshake error from|open[(][)]|kernel:/) return ""
  if (text ~ /no (live|healthy|available) (upstream|backend|server)|no server (is )?available/) return "erring"
  if (text ~ /<nosrv>.* (503|sc)/) return pid ? "" : "erring" # one line for each request, without the reason
  if (text ~ /health|probe|check[^a-z]/) return pid && text ~ / down|fail/ ? "erring" : ""
  if (text ~ /upstream|backend/ && text ~ /fail|timed out|too big|invalid|prematurely|verify error|does not match/ ||
    text ~ /connect|bind|send|dial/ && text ~ /refused|timed out|i\/o timeout|permission denied|not permitted|not allowed/ ||
    text ~ /no route to host|network is unreachable|cannot assign requested|already in use|no buffer space/ ||
    text ~ /not be resolved|not resolve|in name resolution|service not known|no such host|server misbehaving/ ||
    text ~ /certificate verify failed|x509: |limiting (requests|connections)|no [^ ]+ entry for host/) return "erring"
}
function clean(line) {
  # what follows these words, and parts of a URL, may be text from a client
  sub(/(, client:|[Ii]nvalid user| for user|"?(GET|POST|PUT|HEAD) |[Pp]assword|[Tt]oken|\\n","stream").*/, "", line)
  gsub(/\/\/[^ \/]*@/, "//", line); gsub(/[?][^ ]+/, "", line); sub(/^[^A-Za-z[]*/, "", line)
  return substr(line, 1, 200)
}
function name_log(path) {
  gsub(/[\001-\040\177]/, "?", path); gsub(/[.][.]\//, "??/", path)
  return substr(path, 1, 200)
}
BEGIN { if (pid) getline program <("/proc/" pid "/comm") }
/^(log|shared|directory) / { heading = $1; source = directory = name_log(substr($0, length($1) + 2)); next }
!sub(/^[|]/, "") { next }
heading == "directory" && /^log / { source = name_log(directory "/" substr($0, 5)); next }
heading == "directory" && !sub(/^[|]/, "") { next }
heading == "shared" && !index($0, " " program "[") { next }
length($0) > 2000 { $0 = substr($0, 1, 2000) }
pid {
  if (!classify(tolower(line = clean($0)))) next
  key = line; gsub(/[^a-z]/, "", key); key = substr(key, length(key) - 19)
  if (key != newest_key) { older = newest; older_source = newest_source }
  newest = $0; newest_source = source; newest_key = key; next
}
match($0 " ", /[0-9][0-9]:[0-9][0-9]:[0-9][0-9][^:]/) {
  if ((age = (second(now) - second(substr($0, RSTART + 3, 5)) + 3602) % 1800 - 2) > 6) next
  text = /^[{]"log":/ ? substr($0, 9) : substr($0, RSTART + 8); line = clean(text); requests[source]++
  # 503 is left out, because a standby answers health checks with it
  if (match($0, /(HTTP\/[0-9.]+"|[0-9]\/-?[0-9]+) 50[24] /)) { kind = "gateway"; text = "HTTP " substr($0, RSTART + RLENGTH - 4, 3) }
  else if (source ~ /access/ || !(kind = classify(tolower(line)))) next
  key = kind == "erring" ? line : ""; gsub(/[0-9]+/, "", key); key = kind " " source SUBSEP key
  last[key] = text; count[key]++; youngest[key] = age
}
function report(source, text,   message) {
  message = describe(clean(text), text)
  quote_line(source, message, clean(text))
  return message
}
END {
  if (newest != "") {
    before = older == "" ? "" : report(older_source, older)
    message = report(newest_source, newest)
    print "says", pid, (before == "" || before == message ? "" : before " | ") message
  }
  for (key in last) {
    split(key, part, SUBSEP); split(part[1], word, " ")
    # an error counts while it keeps coming, so that the end of a fault is not reported
    if (word[1] != "logged" && (count[key] < 4 || youngest[key] > 2)) continue
    if (word[1] == "gateway" && 10 * count[key] < requests[word[2]]) continue
    if (!(part[1] in best) || count[key] > count[best[part[1]]]) best[part[1]] = key
  }
  for (name in best) if (shown[substr(name, 1, 1)]++ < 5) {
    split(name, word, " "); key = best[name]
    message = word[1] == "gateway" ? last[key] : report(word[2], last[key])
    print name, count[key], message
  }
}
