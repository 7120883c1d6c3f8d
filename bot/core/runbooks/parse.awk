# Parses the declarations, and prints the shell calls that serve REQUEST. On an error, it prints why and exits with 1.
# A message never quotes a command, because a check's arguments can contain a password.
#
#   checks                          on_check NAME USER SECONDS WORD... for each check, as one pipeline
#   scripts [NAME]                  on_script NAME USER PROGRAM ROLLBACK_PROGRAM TEXT for each script, or for one
#   run|rollback NAME KEY=VALUE...  on_call USER SECONDS WORD...

# Prints an error and exits.
function fail(reason) {
  print reason
  FAILED = 1
  exit 1
}

# Fails with the file name and a line number.
function fail_at(line, reason) { fail(FILE ":" line ": " reason) }

# Fails at the current line.
function reject(reason) { fail_at(NR, reason) }

# Returns the text without surrounding spaces.
function trim(text) {
  sub(/^ +/, "", text)
  sub(/ +$/, "", text)
  return text
}

# Returns the beginning of a text in quotes, for an error.
function excerpt(text) { return "\"" substr(text, 1, 40) "\"" }

# Returns whether the text has the parameter type `name`.
function is_name(text) { return text ~ /^[A-Za-z0-9_][A-Za-z0-9_.@-]*$/ && length(text) <= 128 }

# Returns whether the text is an integer that awk holds exactly.
function is_number(text) { return text ~ "^(" NUMBER ")$" && length(text) <= 15 }

# Returns whether the text is one IP address.
# bits() also takes networks, and sloppy IPv6 addresses that a script might read differently.
function is_address(text,   groups) {
  groups = text
  if (index(text, "/") || text ~ /^:[^:]|[^:]:$|:::/ || index(text, ":") && text ~ /[^:][^:][^:][^:][^:]/) return 0
  return (!index(text, "::") || gsub(/[^:]+/, "", groups) < 8) && bits(text) != ""
}

# Returns the line without a BOM, CR or tabs, or rejects it.
function normalize_line(line) {
  if (NR == 1 && (index(line, "\377\376") == 1 || index(line, "\376\377") == 1)) {
    reject("the file is UTF-16: save it as UTF-8")
  }
  if (index(line, "\357\273\277") == 1) line = substr(line, 4) # also in the middle, if files were concatenated
  sub(/\r+$/, "", line)
  gsub("\t|\302\240", " ", line)
  if (index(line, "\r")) reject("the lines end with CR only: save the file with LF or CRLF")
  if (line ~ /[\001-\037]/) reject("the line contains a control character")
  if (length(line) > 1000) reject("the line is longer than 1000 bytes")
  return trim(line)
}

# Parses a section header, and starts section CURRENT with its defaults.
function begin_section(line,   word) {
  sub(/ *#.*/, "", line)
  if (line !~ /[]]$/ || split(substr(line, 2, length(line) - 2), word, " ") != 2 ||
      tolower(word[1]) !~ /^(check|script)$/) {
    reject("expected [check NAME] or [script NAME]")
  }
  if (word[2] !~ /^[a-z][a-z0-9_-]*$/ || length(word[2]) > 40) {
    reject(excerpt(word[2]) " is not a valid name: use up to 40 lower-case letters, digits, - and _, beginning with a letter")
  }
  KIND[++CURRENT] = tolower(word[1])
  NAME[CURRENT] = word[2]
  LINE[CURRENT] = NR
  if ((KIND[CURRENT], NAME[CURRENT]) in SECTION) {
    reject(KIND[CURRENT] " " NAME[CURRENT] " is already declared in line " LINE[SECTION[KIND[CURRENT], NAME[CURRENT]]])
  }
  if (++COUNT[KIND[CURRENT]] > MAX_DECLARATIONS) reject("more than " MAX_DECLARATIONS " " KIND[CURRENT] "s")
  SECTION[KIND[CURRENT], NAME[CURRENT]] = CURRENT
  VALUE[CURRENT, "user"] = KIND[CURRENT] == "check" ? "nobody" : "root"
  VALUE[CURRENT, "timeout"] = KIND[CURRENT] == "check" ? CHECK_SECONDS : SCRIPT_SECONDS
  VALUE[CURRENT, "risk"] = "high"
}

# Parses KEY = VALUE into section CURRENT.
function read_setting(line,   equals_at, key, value, word, keys) {
  if (!CURRENT) reject("expected [check NAME] or [script NAME]")
  equals_at = index(line, "=")
  key = tolower(trim(substr(line, 1, equals_at - 1)))
  value = trim(substr(line, equals_at + 1))
  gsub(/ +/, " ", key)
  if (key !~ /^([a-z_-]+|parameter [^ ]+)$/) reject("expected KEY = VALUE, [check NAME] or [script NAME]")
  split(key, word, " ")
  keys = "command, description, user, timeout" (KIND[CURRENT] == "script" ? ", risk, rollback, parameter" : "")
  if (!index(", " keys ",", ", " word[1] ",")) {
    reject("unknown key " excerpt(word[1]) ": a " KIND[CURRENT] " takes " keys)
  }
  if ((CURRENT, key) in SET_AT) reject(key " is already set in line " SET_AT[CURRENT, key])
  SET_AT[CURRENT, key] = NR
  if (key == "command" || key == "rollback") return read_command(key, value)
  # In a description, "#12" is not a comment.
  sub(key == "description" ? "(^| +)#( .*)?$" : "(^| +)#.*", "", value)
  if (value ~ /^("[^"]*"|'[^']*')$/) value = trim(substr(value, 2, length(value) - 2))
  if (value == "") reject(key " has no value")
  if (word[1] == "parameter") return read_parameter(word[2], value)
  if (key == "timeout") value = read_seconds(value, KIND[CURRENT] == "check" ? MAX_CHECK_SECONDS : MAX_SCRIPT_SECONDS)
  if (key == "risk" && (value = tolower(value)) !~ /^(low|medium|high)$/) reject("risk must be low, medium or high")
  if (key == "user" && value !~ /^[A-Za-z_][A-Za-z0-9_.-]*$/) reject(excerpt(value) " is not a user name")
  if (key == "description" && length(value) > 200) reject("the description is longer than 200 bytes")
  VALUE[CURRENT, key] = value
}

# Returns a timeout in seconds, or rejects it.
function read_seconds(text, maximum,   seconds) {
  if (text ~ /^[0-9]+ *(s|m|min)?$/) seconds = (text + 0) * (text ~ /m/ ? 60 : 1)
  if (seconds < 1 || seconds > maximum) reject("timeout must be from 1s to " maximum "s, such as 20s")
  return seconds
}

# Splits a command into WORD, and stores the number of words in WORDS.
function read_command(key, text,   k, char, open_quote, word, in_word, word_count) {
  if (text ~ "\342\200(\223|\224|\230|\231|\234|\235)") reject(key " has a typographic quote or dash: use ', \" or -")
  for (k = 1; k <= length(text); k++) {
    char = substr(text, k, 1)
    if (open_quote != "") {
      if (char == open_quote) open_quote = ""
      else word = word char
    } else if (char == " ") {
      if (in_word) WORD[CURRENT, key, ++word_count] = word
      word = ""
      in_word = 0
    } else if (char == "#" && !in_word) {
      break
    } else if (index("|&;<>$`\\", char)) {
      reject(key " is not run by a shell: quote the " char ", or move it into a script")
    } else {
      in_word = 1
      if (char == "'" || char == "\"") open_quote = char
      else word = word char
    }
  }
  if (open_quote != "") reject(key " has an unclosed " open_quote)
  if (in_word) WORD[CURRENT, key, ++word_count] = word
  word = WORD[CURRENT, key, 1]
  if (word ~ /^\/.* /) {
    reject(key " has a space in the path of its program: quote only single arguments, not the whole command")
  }
  if (word !~ /^\/[^ {}]+$/) reject(key " must begin with the absolute path of a program, without spaces or parameters")
  # env would take such a path for a variable, and run the first argument instead.
  if (word ~ /=/) reject(key " must not have = in the path of its program")
  # The permissions and the SHA-256 would be those of the interpreter, not of the code that it runs.
  if (word ~ /\/((ba|da|a|k|z|c|tc|fi)?sh|busybox|env|sudo|su|runuser|nice|nohup|timeout|[gm]?awk|node|(python|perl|ruby|php|lua)[0-9.]*)$/) {
    reject(key " must name the script itself, not " word ": give it a #! line and make it executable")
  }
  WORDS[CURRENT, key] = word_count
}

# Stores a parameter of section CURRENT in PARAMETER and TYPE.
function read_parameter(name, type,   word, word_count, k, bound, valid) {
  if (name !~ /^[a-z][a-z0-9_]*$/) {
    reject("expected parameter NAME = TYPE, with lower-case letters, digits and _ in NAME")
  }
  if (name ~ /^(script|action|netns)$/) reject("the parameter name " name " is reserved: choose another")
  if (++PARAMETERS[CURRENT] > 10) reject("more than 10 parameters")
  gsub(/,/, " ", type)
  word_count = split(type, word, " ")
  type = tolower(word[1])
  if (type == "name") {
    valid = word_count == 1
  } else if (type == "number") {
    valid = word_count == 1 || word_count == 2 && split(word[2], bound, "[.][.]") == 2 &&
      is_number(bound[1]) && is_number(bound[2]) && bound[1] + 0 <= bound[2] + 0
  } else {
    valid = type == "address" || type == "choice" && word_count > 1
  }
  for (k = 2; k <= word_count; k++) {
    if (type ~ /^address/ && bits(word[k]) == "" || type ~ /^choice/ && !is_name(word[k])) valid = 0
    type = type " " word[k]
  }
  if (!valid) reject("the type of " name " must be name, number [MIN..MAX], address [NETWORK...] or choice NAME...")
  PARAMETER[CURRENT, PARAMETERS[CURRENT]] = name
  TYPE[CURRENT, name] = type
}

# Fails if a section is incomplete or has an unused parameter.
function check_section(section,   k, name) {
  if (!WORDS[section, "command"]) fail_at(LINE[section], KIND[section] " " NAME[section] " has no command")
  if (KIND[section] == "check") return
  if (VALUE[section, "description"] == "") fail_at(LINE[section], "script " NAME[section] " has no description")
  format_command(section, "command")
  format_command(section, "rollback")
  for (k = 1; k <= PARAMETERS[section]; k++) {
    if (!((section, name = PARAMETER[section, k]) in USED)) {
      fail_at(SET_AT[section, "parameter " name], "no command uses {" name "}")
    }
  }
}

# Returns the quoted words of a command. Those of a script get the values in ARGUMENT, which never add or split a word.
function format_command(section, key,   k, rest, word, name, command) {
  for (k = 1; k <= WORDS[section, key]; k++) {
    rest = WORD[section, key, k]
    word = ""
    while (KIND[section] == "script" && match(rest, /[{][A-Za-z0-9_-]+[}]/)) {
      name = substr(rest, RSTART + 1, RLENGTH - 2)
      if (!((section, name) in TYPE)) {
        fail_at(SET_AT[section, key], "{" name "} needs a line `parameter " name " = TYPE`")
      }
      USED[section, name] = 1
      word = word substr(rest, 1, RSTART - 1) (name in ARGUMENT ? ARGUMENT[name] : "")
      rest = substr(rest, RSTART + RLENGTH)
    }
    command = command " " quote(word rest)
  }
  return command
}

# Returns whether a value is valid for a declared type.
function has_type(value, type,   word, word_count, k, bound) {
  word_count = split(type, word, " ")
  if (word[1] == "name") return is_name(value)
  if (word[1] == "number") {
    return is_number(value) && (word_count == 1 ||
      split(word[2], bound, "[.][.]") && value + 0 >= bound[1] + 0 && value + 0 <= bound[2] + 0)
  }
  if (word[1] == "address" && !is_address(value)) return 0
  for (k = 2; k <= word_count; k++) {
    if (word[1] == "choice" ? value "" == word[k] "" : index(bits(value), bits(word[k] "")) == 1) return 1
  }
  return word_count == 1
}

# Returns the section number of a script, or fails.
function find_script(name) {
  if (!(("script", name) in SECTION)) fail(FILE " declares no script " excerpt(name))
  return SECTION["script", name]
}

# Validates the KEY=VALUE words of a request, and prints on_call for a section.
function print_call(section, key, word, count,   k, equals_at, name, value) {
  if (!WORDS[section, key]) fail("script " NAME[section] " has no rollback")
  for (k = 3; k <= count; k++) {
    equals_at = index(word[k], "=")
    name = substr(word[k], 1, equals_at - 1)
    value = substr(word[k], equals_at + 1)
    if (!((section, name) in TYPE)) fail("script " NAME[section] " has no parameter " excerpt(name))
    if (name in ARGUMENT) fail(name " is given twice")
    if (!has_type(value, TYPE[section, name])) {
      fail(name " cannot be " excerpt(value) ": its type is " TYPE[section, name])
    }
    ARGUMENT[name] = value
  }
  for (k = 1; k <= PARAMETERS[section]; k++) {
    if (!(PARAMETER[section, k] in ARGUMENT)) fail("script " NAME[section] " needs " PARAMETER[section, k])
  }
  print "on_call " quote(VALUE[section, "user"]) " " VALUE[section, "timeout"] format_command(section, key)
}

# Prints on_script for a section.
function print_script(section,   k, text) {
  text = "description " VALUE[section, "description"] "\nrisk " VALUE[section, "risk"] "\nuser " \
    VALUE[section, "user"] "\ntimeout " VALUE[section, "timeout"]
  for (k = 1; k <= PARAMETERS[section]; k++) {
    text = text "\nparameter " PARAMETER[section, k] " " TYPE[section, PARAMETER[section, k]]
  }
  for (k = 1; k <= WORDS[section, "command"]; k++) text = text "\ncommand " WORD[section, "command", k]
  for (k = 1; k <= WORDS[section, "rollback"]; k++) text = text "\nrollback " WORD[section, "rollback", k]
  print "on_script " NAME[section] " " quote(VALUE[section, "user"]) " " quote(WORD[section, "command", 1]) " " \
    quote(WORD[section, "rollback", 1] "") " " quote(text)
}

# Prints a pipeline with on_check for each check.
function print_checks(   section) {
  for (section = 1; section <= CURRENT; section++) {
    if (KIND[section] == "check") {
      print "on_check " NAME[section] " " quote(VALUE[section, "user"]) " " VALUE[section, "timeout"] \
        format_command(section, "command") " |"
    }
  }
  print "cat"
}

BEGIN {
  NUMBER = "0|[1-9][0-9]*"
  FILE = ENVIRON["RUNBOOKS"]
  CURRENT = 0
  split("", ARGUMENT)
}
{
  text = normalize_line($0)
  if (text ~ /^[[]/) begin_section(text)
  else if (text !~ /^([#;]|$)/) read_setting(text)
}
END {
  if (FAILED) exit 1
  for (section = 1; section <= CURRENT; section++) check_section(section)
  count = split(ENVIRON["REQUEST"], request, " ")
  if (request[1] == "checks") {
    print_checks()
  } else if (request[1] != "scripts") {
    print_call(find_script(request[2] ""), request[1] == "run" ? "command" : "rollback", request, count)
  } else if (count > 1) {
    print_script(find_script(request[2]))
  } else {
    for (section = 1; section <= CURRENT; section++) {
      if (KIND[section] == "script") print_script(section)
    }
  }
}
