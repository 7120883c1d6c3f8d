# Prints the last two different errors in each log of the process `pid`, whatever their age: a service logs a change of
# state only once.
#
#   log UID PID PATH AGE    AGE is "none" without an error. For syslog and the journal, the first words are "- - NUMBER"
#   says MESSAGE            after the quoted lines, if they are allowed

# Returns the end of a message without its numbers, which is the same for all repetitions.
function identify(text) {
  text = redact(text)
  gsub(/[^a-z]/, "", text)
  return substr(text, length(text) - 19)
}

# Returns the message of a line if it is an error, or "".
function find_error(line) {
  line = unwrap(line)
  if (!may_be_error(tolower(line)) || find_status(line) != "" && STATUS_FORMAT != "field") return ""
  line = find_message(line)
  return classify(tolower(redact(line))) == "" ? "" : line
}

# Returns the description of a message, and prints its quote if that is allowed.
function report(text,   message) {
  message = describe(redact(text), text)
  quote_line(SOURCE, message, redact(text))
  return message
}

# Returns the age of line k in seconds, or that of the log if the line has no time.
function estimate_age(k,   entry, age) {
  entry = find_entry(k)
  age = entry ? find_age(entry) : -1
  if (age >= 0) return age
  return WRITTEN ? NOW - WRITTEN : 0
}

# Returns the words that identify the current log.
function identify_log() {
  if (READER_KIND == "syslog" || SOURCE == "journal") return "- - " LOG_NUMBER
  return READER_UID " " READER_PID " " join_path(READER_BASE, RELATIVE_PATH)
}

# Prints the rows of the current log. A file that could not be read has none, so it is tried again for the next server.
function search_log(   k, text, newest, older, before, message) {
  if (!LINES) return
  for (k = LINES; k > 0 && (newest = find_error(LINE[k])) == ""; k--);
  print "log", identify_log(), (k ? estimate_age(k) : "none")
  if (!k) return
  for (older = ""; k > 0 && older == ""; k--) {
    text = find_error(LINE[k])
    if (text != "" && identify(text) != identify(newest)) older = text
  }
  before = older == "" ? "" : report(older)
  message = report(newest)
  print "says", (before == "" || before == message ? "" : before " | ") message
}
