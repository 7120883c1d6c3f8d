# Prints "says PID MESSAGE" with the last two different errors in the logs of the process `pid`, whatever their age: a
# service logs a change of state only once.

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

# Takes over the last errors of the current log, unless another log has a newer one.
function search_log(   k, text, entry, age) {
  for (k = LINES; k > 0 && (text = find_error(LINE[k])) == ""; k--);
  if (!k) return
  entry = find_entry(k)
  age = entry ? find_age(entry) : -1
  if (age < 0) age = WRITTEN ? NOW - WRITTEN : 0
  if (newest != "" && age > newest_age) return
  newest = text
  newest_age = age
  newest_source = SOURCE
  for (older = ""; k > 0 && older == ""; k--) {
    text = find_error(LINE[k])
    if (text != "" && identify(text) != identify(newest)) older = text
  }
}

# Returns the description of a message, and prints its quote if that is allowed.
function report(text,   message) {
  message = describe(redact(text), text)
  quote_line(newest_source, message, redact(text))
  return message
}
END {
  if (newest == "") exit
  before = older == "" ? "" : report(older)
  message = report(newest)
  print "says", pid, (before == "" || before == message ? "" : before " | ") message
}
