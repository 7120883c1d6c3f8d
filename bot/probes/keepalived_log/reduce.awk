# Reduces each line about a virtual router to its time, its pid and a phrase that `events.py` knows. The only names in it
# are those of a router, a check and an interface.
#
# `kind` is "own" for a log of keepalived alone, "shared" for syslog, and "others" for pauses of the whole machine.

# Registers a pattern, and optionally the phrase that replaces it.
function add_phrase(pattern, phrase) {
  PATTERN[++PATTERNS] = pattern
  PHRASE[PATTERNS] = phrase
}
BEGIN {
  # Without a phrase, the pattern has no variable part and the match itself is sent.
  add_phrase("Entering (MASTER|BACKUP|FAULT|STOP) STATE( [(]init[)])?|(Now in|Entering) (MASTER|BACKUP|FAULT|STOP)( STATE| mode)")
  add_phrase("Receive advertisement timeout|Transition to MASTER STATE")
  add_phrase("received lower priority [(][0-9][0-9]?[0-9]?[)] advert|forcing a new MASTER election")
  add_phrase("Received (lower prio|advert.* with lower priority)",
    "Received advert with lower priority, forcing new election")
  add_phrase("received advert( from [^ ]+)? with (higher|same) prio|Received higher prio advert",
    "Received higher prio advert")
  add_phrase("[Rr]eceived priority 0 advert")
  add_phrase("Changing effective priority from( [0-9][0-9]?[0-9]? to [0-9][0-9]?[0-9]?)?")
  add_phrase("[Ii]nvalid (passwd|auth|version|TTL|ttl|vrid|VRID)|[Aa]uthentication|bogus VRRP|Dropping received VRRP")
  # VRRPv3 logs "interval mismatch ours", and accepts the advert.
  add_phrase("interval mismatch (with [^ ]+ )?mine|(ip_tot_len|length|VRID) mismatch|wrong (VRRP )?version", "mismatch")
  add_phrase("([Ee]xpecting|[Ii]ncorrect|[Dd]ifferent) .*(authent|interval|address)", "mismatch")
  CLOCK = "[0-9][0-9]:[0-9][0-9]:[0-9][0-9]([.][0-9]+)?"
  DAY = "(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) +[0-9][0-9]? "
  CONSOLE_TIME = "^(Mon|Tue|Wed|Thu|Fri|Sat|Sun) " DAY CLOCK " [12][0-9][0-9][0-9]: "
  SYSLOG_TIME = "^(" DAY CLOCK "|[0-9]+-[0-9][0-9]-[0-9][0-9]T" CLOCK "(Z|[+-][0-9][0-9]:?[0-9][0-9])" \
    "|[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9]([.][0-9]+)?) "
}

# Returns the part of the text that the last match() found.
function matched(text) { return substr(text, RSTART, RLENGTH) }

# Returns a virtual router's name with its known phrase, or "".
function reduce_router(text,   router, k, phrase, sender) {
  if (!match(text, /^(VRRP_Instance)?[(][^()]+[)]:? /) || RLENGTH > 81) return ""
  router = matched(text)
  text = substr(text, RLENGTH + 1)
  for (k = 1; k <= PATTERNS && phrase == ""; k++) {
    if (match(text, PATTERN[k])) phrase = PHRASE[k] == "" ? matched(text) : PHRASE[k]
  }
  if (match(text, / from [0-9a-fA-F.:]+/)) sender = substr(text, RSTART + 6, RLENGTH - 6)
  return phrase == "" ? "" : router phrase (is_address(sender) ? " from " sender : "")
}

# Returns the known part of a keepalived message, or "".
function reduce_keepalived(text) {
  if (match(text, /^(A thread timer expired [0-9.]+ seconds ago|Starting Keepalived|Starting VRRP child|Startup complete)/) ||
      match(text, /^VRRP_Script[(][^()]+[)] (failed|succeeded|timed)/) ||
      match(text, /^[Qq]uorum (gained|lost) for tracked process [^ ]+/) ||
      match(text, /^(Netlink reports|Kernel is reporting: interface) [^ ]+ (down|DOWN|up|UP)/)) {
    return RLENGTH > 100 ? "" : matched(text)
  }
  return reduce_router(text)
}

# Returns the known part of a message about a clock jump or stall, or "".
function reduce_pause(text) {
  if (match(text, /Forward time jump|soft lockup( - CPU#[0-9]+ stuck for [0-9]+s)?|rcu_(sched|preempt|bh) detected stalls?/)) {
    return matched(text)
  }
  return text ~ /clocksource .*unstable/ ? "clocksource marked unstable" : ""
}

# The first lines show how far back the log goes.
{ is_first = NR < 3 && kind != "others" }
{
  is_event = kind == "others" ? /time jump|soft lockup|detected stall|unstable/ : $0 ~ EVENT_PATTERN &&
    !/gratuitous ARP|approaching window/
}
is_first || is_event {
  text = substr($0, 1, 400)
  program = tag = ""
  if (!(is_console = match(text, CONSOLE_TIME)) && !match(text, SYSLOG_TIME) || RLENGTH > 40) next
  time = matched(text)
  text = substr(text, RLENGTH + 1)
  if (is_first) print "from " time "-"
  if (!is_event) next
  if (!is_console) {
    if (!match(text, /^([^ ]*[^ :] )?[^][ :]+(\[[0-9]+\])?: /)) next
    program = substr(text, 1, RLENGTH - 2)
    text = substr(text, RLENGTH + 1)
    sub(/^[^ ]* /, "", program)
    tag = "- " (kind == "others" ? "-" : "keepalived") (match(program, /\[[0-9]+\]/) &&
      RLENGTH < 10 ? matched(program) : "") ": "
  }
  if (kind == "others" && program !~ /^(kernel|chronyd)/ ||
      kind == "shared" && !is_console && program !~ /^[Kk]eepalived/) {
    next
  }
  sub(/^ *(message repeated [0-9]+ times: \[ ?)?/, "", text)
  phrase = kind == "others" ? reduce_pause(text) : reduce_keepalived(text)
  if (phrase != "") print time tag phrase
}
