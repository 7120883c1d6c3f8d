# Loads the output of grep into ROW, and defines the functions that every probe's gather function can call.
#
# Plugins share this program, so its functions and global variables keep their names. `i` is the index of a namespace.

BEGIN { CONVFMT = OFMT = "%.20g" } # by default, mawk turns 3000000000 into 3e+09

# Returns the last 15 digits of a counter, which a double holds exactly.
function low_digits(value) { return length(value) > 15 ? substr(value, length(value) - 14) + 0 : value }

# Loads the namespaces and the sample number from the environment.
function start(   word_count, word, i) {
  word_count = split(ENVIRON["NETNS"], word)
  for (i = 1; i + 2 <= word_count; i += 3) {
    ID[++SPACES] = word[i]
    PID[SPACES] = word[i + 1]
    MEMBERS[SPACES] = word[i + 2]
    SPACE_LINES = SPACE_LINES word[i] " " word[i + 1] "\n"
    if (word[i] == ENVIRON["NETNS_SELF"]) OWN = SPACES
  }
  CARRY_BYTES = length(ENVIRON["CARRY"])
  SAMPLE = ENVIRON["SAMPLE"] + 0
  CODE = "/proc/self/fd/9"
}

# Adds a line to the probe's section.
function say(text) { BODY[++SAID] = text }

# Adds a line to the $PLAN of the probe's script.
function ask(text) { PLAN[++ASKED] = text }

# Writes a record for later probes and samples.
function carry(text) {
  CARRIED[++LINES] = text
  KEPT[++KEEPS] = text
}

# Returns the path of a file in a namespace's /proc/PID/net.
function net(i, name) { return "/proc/" PID[i] "/net/" name }

# Adds "ID PID" for each namespace, and an empty line, to the section.
function spaces() { say(SPACES ? SPACE_LINES : "\n") }

# Returns a file's cached text, or "". It begins with a newline, so that every line can be searched for by its start.
function file_text(path,   text, part) {
  if (path in FILE_TEXT) return FILE_TEXT[path]
  # With this separator, one getline usually reads the whole file.
  RS = "\001"
  while ((getline part <path) > 0) text = text part
  RS = "\n"
  close(path)
  return FILE_TEXT[path] = text == "" ? "" : "\n" text
}

# Returns the line that follows the newline at a position.
function line_after(text, at) {
  text = substr(text, at + 1)
  return substr(text, 1, index(text, "\n") - 1)
}

# Returns a file's first line with the prefix, or "".
function file_row(path, prefix,   text, at) {
  text = file_text(path)
  at = index(text, "\n" prefix)
  return at ? line_after(text, at) : ""
}

# Sets NAMES and NUMBERS to a group's two lines in netstat or snmp. Returns 0 if it is missing.
function counter_table(path, group,   text, at) {
  text = file_text(path)
  at = index(text, "\n" group ": ")
  if (at) {
    NAMES = line_after(text, at)
    NUMBERS = line_after(text, at + length(NAMES) + 1)
  }
  return at
}

# Returns a counter of netstat or snmp, or "".
function counter(path, group, name,   column, word, key) {
  if (path != CUT_PATH || group != CUT_GROUP) {
    if (!((key = path group) in COUNTERS)) {
      if (!counter_table(path, group)) return ""
      if (NAMES != TITLE[group]) {
        # usually the same as in the previous namespace, so the columns are reused
        TITLE[group] = NAMES
        LAYOUT[group] = ++LAYOUTS ""
        for (column = split(NAMES, word); column; column--) COLUMN[LAYOUTS group ":" word[column]] = column
      }
      COUNTERS[key] = LAYOUT[group] NUMBERS # the first word, such as "2Tcp:", now identifies the columns
    }
    CUT_PATH = path
    CUT_GROUP = group
    split(COUNTERS[key], VALUE)
  }
  column = COLUMN[VALUE[1] name]
  return column ? low_digits(VALUE[column]) : ""
}

# Returns a counter of snmp6, or "". No name in snmp6 is the end of another.
function counter6(path, name,   text, at, word) {
  text = file_text(path)
  at = index(text, name " ")
  return at && split(substr(text, at, 55), word) ? low_digits(word[2]) + 0 : ""
}

# Returns a value of sockstat or sockstat6, or 0.
function sockets_of(i, group, name,   text, at) {
  if (group ~ /6/ && has_only_tcp4(i)) return 0
  text = file_row(net(i, group ~ /6/ ? "sockstat6" : "sockstat"), group ":")
  at = index(text, " " name " ")
  return at ? substr(text, at + length(name) + 2) + 0 : 0
}

# Returns the number of sockets in a namespace.
function all_sockets(i) {
  if (!(i in USED)) USED[i] = sockets_of(i, "sockets", "used")
  return USED[i]
}

# Returns the number of IPv4 TCP sockets in use.
function tcp4_sockets(i) {
  if (!(i in TCP4)) TCP4[i] = sockets_of(i, "TCP", "inuse")
  return TCP4[i]
}

# Returns the number of IPv6 TCP sockets in use.
function tcp6_sockets(i) {
  if (!(i in TCP6)) TCP6[i] = sockets_of(i, "TCP6", "inuse")
  return TCP6[i]
}

# Returns whether all sockets of a container are in its IPv4 TCP table.
function has_only_tcp4(i) { return i != OWN && all_sockets(i) == tcp4_sockets(i) }

# Returns whether all sockets of a container are in its TCP tables.
function has_only_tcp(i) { return i != OWN && all_sockets(i) == tcp4_sockets(i) + tcp6_sockets(i) }

# Returns a container's table of unix sockets, or "" if it has over 100 sockets.
function short_unix_table(i) { return i != OWN && all_sockets(i) <= 100 ? file_text(net(i, "unix")) : "" }

# Returns the packet count of an snmp6 file, or 0 if there was only autoconfiguration multicast.
function ipv6_packets(path,   packet_count) {
  packet_count = counter6(path, "Ip6InReceives") + counter6(path, "Ip6OutRequests") + counter6(path, "Ip6OutNoRoutes")
  if (!packet_count || counter6(path, "Ip6InDelivers")) return packet_count
  return packet_count == counter6(path, "Ip6InMcastPkts") + counter6(path, "Ip6OutMcastPkts") ? 0 : packet_count
}

# Returns whether a namespace's packet and socket counts are unchanged since the first sample.
function is_idle(i,   path, state, ipv6_count) {
  if (i in IDLE) return IDLE[i]
  if (i == (OWN ? OWN : 1) || file_text(path = net(i, "snmp")) == "") return IDLE[i] = 0
  state = counter(path, "Ip", "InReceives") + counter(path, "Ip", "OutRequests") + counter(path, "Ip", "OutNoRoutes")
  state += counter(path, "Tcp", "InSegs") + counter(path, "Tcp", "OutSegs") # these count IPv6 too
  state = " " ID[i] ":" state ":" all_sockets(i)
  if (index(ENVIRON["ACTIVITY"], state " ")) return IDLE[i] = 1 # it was not using IPv6, so snmp6 is not read again
  if ((ipv6_count = ipv6_packets(net(i, "snmp6")))) state = state ":" ipv6_count
  if (SAMPLE == 1) ACTIVITY = ACTIVITY state " "
  return IDLE[i] = index(ENVIRON["ACTIVITY"], state " ") > 0
}

# Fills PROC, NAME and AFTER from the stat files, and returns the number of processes.
function processes(   path, part, pid, line) {
  if (PROCS) return PROCS
  for (path in ROWS) {
    if (path ~ /^\/proc\/[0-9]+\/stat$/) {
      split(path, part, "/")
      line = ROW[path, 1]
      PROC[++PROCS] = pid = part[3]
      # So short a line ends at a line break in the name. The rest may look like a line that some probe skips.
      if (length(line) < 40) {
        line = substr(file_text(path), 2)
        gsub(/\n/, " ", line)
      }
      if (match(line, /^.*\)/)) {
        AFTER[pid] = substr(line, RLENGTH + 2)
        line = substr(line, 1, RLENGTH - 1)
      }
      sub(/^[0-9]+ \(/, "", line)
      NAME[pid] = line
    }
  }
  return PROCS + 0
}

# Returns the text escaped for use inside single quotes.
function quoted(text,   part_count, part, k, escaped_text) {
  part_count = split(text, part, "'")
  escaped_text = part[1]
  for (k = 2; k <= part_count; k++) escaped_text = escaped_text "'\\''" part[k]
  return escaped_text
}

# Returns the seconds since boot.
function uptime(   line, word) {
  if ((getline line <"/proc/uptime") < 1) return UP
  close("/proc/uptime")
  split(line, word)
  return word[1]
}

# In the batch: prints the whole section if the probe's script need not run, and otherwise hands the shell its start.
function emit_section(name,   k) {
  if (!ASKED) {
    printf "\n%s+ %s %d %s\n", MARK, name, SAMPLE, UP
    for (k = 1; k <= SAID; k++) print BODY[k]
    printf "\n%s- %s %d %s 0\n%s=\n", MARK, name, SAMPLE, uptime(), MARK
    print "mark_done " name >CODE
  } else {
    printf "begun_%s='", name >CODE
    for (k = 1; k <= SAID; k++) print quoted(BODY[k]) >CODE
    printf "' plan_%s='", name >CODE
    for (k = 1; k <= ASKED; k++) print quoted(PLAN[k]) >CODE
    print "'" >CODE
  }
  emit_carry()
}

# Hands the carried lines to the shell, and resets the buffers for the next probe.
function emit_carry(   k, words) {
  for (k = 1; k <= KEEPS && CARRY_BYTES <= 64000; k++) {
    words = words " '" quoted(KEPT[k]) "'"
    CARRY_BYTES += length(KEPT[k]) + 1
  }
  if (words != "") print "add_to_carry" words >CODE # in one call, because each call copies $CARRY
  SAID = ASKED = KEEPS = 0
}

# Fails unless grep has printed a file that every host has. Its status is the same for a missing file as for an error.
function require_files() {
  if ("/proc/./uptime" in ROWS) return
  print "grep could not read the files in /proc" >"/dev/stderr"
  exit 1
}

# Hands the shell the baseline of is_idle, and the line that marks the output as complete.
function emit_end() {
  if (SAMPLE == 1) print "activity='" ACTIVITY "'" >CODE
  print "whole=yes" >CODE
}

# Prints the results of a probe that runs outside the batch.
function alone(   k) {
  for (k = 1; k <= SAID; k++) print BODY[k]
  for (k = 1; k <= ASKED; k++) print PLAN[k] >CODE
  for (k = 1; k <= KEEPS; k++) print KEPT[k] >"/proc/self/fd/4"
}
NR == 1 {
  MARK = $1
  UP = $2
  next
}
{
  at = index($0, ":")
  path = substr($0, 1, at - 1)
  if (path != BEFORE) {
    BEFORE = path
    six = path ~ /\/net\/snmp6$/
  }
  if (six) SIX[path] = SIX[path] " " substr($1, at + 1) " " $2
  else ROW[path, ++ROWS[path]] = substr($0, at + 1)
}
