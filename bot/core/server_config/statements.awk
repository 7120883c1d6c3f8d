# Splits configuration files into lines and statements, by the syntax in the CONFIG_ variables of `servers.py`.
#
# The program that follows defines on_line(text) and on_statement(text), and can use LINE_NUMBER. Neither text has
# comments. A statement has no quotes either, and \003 stands for each blank that was quoted.
#
#   Input                      Output
#   entry ENTRY                the same; `walk.sh` describes an entry
#   file PATH                  the same. Then "open", or each line of the file after "|"
#   any other line             the same
#                              "include ENTRY", and "unread size|syntax|pattern PATH"

# Returns a setting of the server, or "".
function setting(name) { return ENVIRON["CONFIG_" name] }

# Returns whether a text begins with a setting's pattern, followed by another pattern.
function begins_with(text, name, then) { return setting(name) != "" && match(text, "^(" setting(name) ")" then) }

# Prints the entry for one argument of an include.
function print_include(directive, pattern,   start) {
  gsub(/\003/, " ", pattern)
  start = BASE
  if (setting("RELATIVE_TO") == "file") {
    start = PATH
    sub("/[^/]*$", "/", start)
  }
  # Only the server can expand a variable, an escape or a list in braces.
  if (pattern ~ /[$\\{]|^~/ || (start == "" && pattern !~ /^\//)) print "unread pattern " PATH
  else print "include " (begins_with(directive, "OPTIONAL", "") ? "optional" : "required") "\002" start "\002" pattern
}

# Passes on the statement that has been collected.
function end_statement(   text, lower, count, word, k) {
  text = STATEMENT
  STATEMENT = ""
  sub(/^ +/, "", text)
  sub(/ +$/, "", text)
  if (setting("CONDITIONS")) sub(/^@[^ ]* */, "", text)
  if (text == "") return
  lower = tolower(text)
  if (begins_with(lower, "INCLUDE", "[ :=]+")) {
    count = split(substr(text, RLENGTH + 1), word, " ")
    for (k = 1; k <= count && (k == 1 || setting("INCLUDE_LIST")); k++) print_include(lower, word[k])
    return
  }
  if (begins_with(lower, "ROOT_DIRECTIVE", "[ :]+/")) BASE = substr(text, RLENGTH) "/"
  on_statement(text)
}

# Adds text to the line and the statement.
function add_text(text) {
  CODE = CODE text
  gsub(/[ \t]/, QUOTE == "" ? " " : "\003", text)
  STATEMENT = STATEMENT text
}

# Returns whether a comment begins here.
function is_comment(text) {
  return begins_with(text, "COMMENT", "") || (STATEMENT ~ /(^| )$/ && begins_with(text, "WORD_COMMENT", "")) ||
    (CODE ~ /^[ \t]*$/ && begins_with(text, "LINE_COMMENT", ""))
}

# Returns whether a character begins a string. The apostrophe in a word does not.
function is_opening_quote(character) {
  if (QUOTE != "" || (character != "\"" && (character != "\047" || !setting("SINGLE_QUOTES")))) return 0
  return setting("TERMINATED") ? STATEMENT ~ /(^|[ (])$/ : CODE !~ /[A-Za-z0-9]$/
}

# Takes the special character at the start of a text, and returns the rest.
function take_special(text,   character, size) {
  character = substr(text, 1, 1)
  size = 1
  if (character == QUOTE || is_opening_quote(character)) {
    QUOTE = QUOTE == "" ? character : ""
    CODE = CODE character
  } else if (QUOTE == "" && is_comment(text)) {
    IN_COMMENT = text ~ /^\/[*]/
    return IN_COMMENT ? substr(text, 3) : ""
  } else if (QUOTE == "" && setting("TERMINATED") && index(";{}", character)) {
    CODE = CODE character
    end_statement()
  } else {
    if (match(text, /^(\\.|[$][{][^ }]*[}])/)) size = RLENGTH
    add_text(substr(text, 1, size))
  }
  return substr(text, size + 1)
}

# Returns whether a line's condition, "@ID" or "@^ID", excludes this host.
function is_for_others(text,   word, is_negated) {
  if (setting("ID") == "" || !split(text, word, " ") || word[1] !~ /^@/) return 0
  is_negated = word[1] ~ /^@\^/
  return (substr(word[1], 2 + is_negated) == setting("ID") "") == is_negated
}

# Takes one line of a file.
function read_line(text,   at) {
  FILE_BYTES += length(text) + 1
  if (!LINE_NUMBER++ && index(text, "\357\273\277") == 1) text = substr(text, 4)
  sub(/\r$/, "", text)
  if (is_for_others(text)) text = ""
  CODE = ""
  while (text != "") {
    if (IN_COMMENT) {
      at = index(text, "*/")
      IN_COMMENT = !at
      text = at ? " " substr(text, at + 2) : ""
    } else if ((at = match(text, "[\"\047#!;/{}$\\\\]"))) {
      add_text(substr(text, 1, at - 1))
      text = take_special(substr(text, at))
    } else {
      add_text(text)
      text = ""
    }
  }
  on_line(CODE)
  if (setting("TERMINATED") || sub(/\\$/, "", STATEMENT)) {
    add_text(" ")
  } else {
    QUOTE = ""
    end_statement()
  }
}

# Reports a file that was not understood to its end.
function end_file() {
  if (FILE_BYTES >= MAX_FILE_BYTES) print "unread size " PATH
  else if (QUOTE != "" || IN_COMMENT) print "unread syntax " PATH
  end_statement()
  QUOTE = ""
  IN_COMMENT = FILE_BYTES = LINE_NUMBER = 0
}
/^[|]/ {
  read_line(substr($0, 2))
  next
}
$0 == "open" {
  opened = PATH
  gsub(/\001/, "\n", opened)
  while (FILE_BYTES < MAX_FILE_BYTES && (status = (getline line <opened)) > 0) read_line(line)
  close(opened)
  if (status < 0) print "unread denied " PATH
  next
}
{
  end_file()
  print
}
/^file / { PATH = substr($0, 6) }
/^entry / && split($0, entry, "\002") { BASE = entry[2] }
END { end_file() }
