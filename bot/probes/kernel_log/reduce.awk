# Reduces a kernel message to the part that has a known shape. The only names in it are those of an interface, its
# driver, a process, a clocksource or an NFS server.

# Registers a known message, and whether an interface's name precedes it.
function add_pattern(pattern, follows_interface) {
  PATTERN[++PATTERNS] = pattern
  FOLLOWS_INTERFACE[PATTERNS] = follows_interface
}
BEGIN {
  ADDRESS = "[0-9a-f.:]+"
  add_pattern("TCP: out of memory( -- consider tuning tcp_mem)?")
  add_pattern("TCP: too many (of )?orphaned sockets")
  add_pattern("TCP: time wait bucket table overflow")
  add_pattern("(nf|ip)_conntrack: table full( in netns [0-9]+)?, dropping( packet)?")
  add_pattern("(arp|ndisc)_cache: neighbor table overflow!?|Neighbour table overflow")
  add_pattern("Possible SYN flooding on port [][0-9a-f.:]+ +(Sending cookies|Dropping request)[.]?")
  add_pattern("NETDEV WATCHDOG: [^ ]+ [(][A-Za-z0-9_ -]+[)]: transmit queue [0-9]+,? timed out( [0-9]+ ms)?")
  add_pattern("NETDEV WATCHDOG: CPU: [0-9]+: transmit queue [0-9]+,? timed out( [0-9]+ ms)?", 1)
  add_pattern("Detected (Hardware|Tx) Unit Hang|Found a Tx that wasn.t completed( on time)?(, qid [0-9]+)?", 1)
  add_pattern("tx_timeout: [0-9]+|(The number of )?lost tx completions is above the threshold", 1)
  add_pattern("([(]slave [^ ]+[)]: )?link status definitely (down|up)( for (active )?interface [^ ,]+)?", 1)
  add_pattern("(NIC )?Link is (Down|Up)|link down|link becomes (not )?ready", 1)
  add_pattern("hw csum failure", 1)
  add_pattern("martian (source|destination) " ADDRESS " from " ADDRESS ",( on)? dev [^ ]+")
  add_pattern("unregister_netdevice: waiting for [^ ]+ to become free([.] Usage count = -?[0-9]+)?")
  add_pattern("IPv6 duplicate address " ADDRESS "( used by " ADDRESS ")? detected|duplicate address detected", 1)
  add_pattern("received packet on [^ ]+ with own address as source address( [(]addr:" ADDRESS ", vlan:[0-9]+[)])?")
  add_pattern("device [^ ]+ entered promiscuous mode")
  add_pattern("entered promiscuous mode", 1)
  add_pattern("Route cache is full")
  add_pattern("Marking clocksource .?[a-z0-9_-]+.? as unstable|[Cc]locksource [a-z0-9_-]+ unstable")
  add_pattern("nfs: server [][A-Za-z0-9_.:-]+ (not responding(, still trying|, timed out)?|OK)")
}

# Returns the known part of a message, or "".
function reduce(text,   k, before, after, message) {
  if (match(text, /^([A-Za-z0-9 :.+_-]* )?kernel: /)) text = substr(text, RLENGTH + 1)
  # These two come first, because the name of a process can imitate another message.
  if (match(text, /^(INFO: )?task .*:[0-9]+ blocked for more than [0-9]+ seconds/) && RLENGTH < 100) {
    return substr(text, 1, RLENGTH)
  }
  if (match(text, /^(Memory cgroup o|O)ut of memory: Kill(ed)? process [0-9]+ [(]/)) {
    message = substr(text, 1, RLENGTH)
    after = substr(text, RLENGTH + 1, 16)
    return message (match(after, /^.*[)]/) ? substr(after, 1, RLENGTH) : substr(after, 1, 15) ")")
  }
  for (k = 1; k <= PATTERNS; k++) {
    if (match(text, PATTERN[k])) {
      before = substr(text, 1, RSTART - 1)
      message = substr(text, RSTART, RLENGTH)
      after = substr(text, RSTART + RLENGTH)
      # Other messages have such a phrase as the name of a process or a file.
      if (before ~ /(Comm:|process|task) |[='"]|\[ *[0-9]+\]/ ||
          after ~ /^[^ ]*\[[0-9]+\]|^ [(][0-9]+[)]|invoked oom/) {
        return ""
      }
      return (FOLLOWS_INTERFACE[k] ? name_interface(before) : "") message
    }
  }
  return ""
}

# Returns "DRIVER BUS-ADDRESS INTERFACE: ", or a part of it.
function name_interface(before,   driver, word, words) {
  if (match(before, /^[a-z][a-z0-9_-]+ [0-9a-f]+:[0-9a-f][0-9a-f]:[0-9a-f][0-9a-f][.][0-9]:? /) && RLENGTH < 40) {
    driver = substr(before, 1, RLENGTH)
    before = substr(before, RLENGTH + 1)
  }
  words = split(before, word, " ")
  return driver (words && length(word[words]) <= 16 ? word[words] " " : "")
}
