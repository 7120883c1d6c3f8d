# Reduces a kernel message to the part that has a known shape. The only names in it are those of an interface, its
# driver, a process, a clocksource or an NFS server.

function add_shape(shape, follows_interface) { SHAPE[++SHAPES] = shape; FOLLOWS_INTERFACE[SHAPES] = follows_interface }
BEGIN {
  ADDRESS = "[0-9a-f.:]+"
  add_shape("TCP: out of memory( -- consider tuning tcp_mem)?")
  add_shape("TCP: too many (of )?orphaned sockets")
  add_shape("TCP: time wait bucket table overflow")
  add_shape("(nf|ip)_conntrack: table full( in netns [0-9]+)?, dropping( packet)?")
  add_shape("(arp|ndisc)_cache: neighbor table overflow!?|Neighbour table overflow")
  add_shape("Possible SYN flooding on port [][0-9a-f.:]+ +(Sending cookies|Dropping request)[.]?")
  add_shape("NETDEV WATCHDOG: [^ ]+ [(][A-Za-z0-9_ -]+[)]: transmit queue [0-9]+,? timed out( [0-9]+ ms)?")
  add_shape("NETDEV WATCHDOG: CPU: [0-9]+: transmit queue [0-9]+,? timed out( [0-9]+ ms)?", 1)
  add_shape("Detected (Hardware|Tx) Unit Hang|Found a Tx that wasn.t completed( on time)?(, qid [0-9]+)?", 1)
  add_shape("tx_timeout: [0-9]+|(The number of )?lost tx completions is above the threshold", 1)
  add_shape("([(]slave [^ ]+[)]: )?link status definitely (down|up)( for (active )?interface [^ ,]+)?", 1)
  add_shape("(NIC )?Link is (Down|Up)|link down|link becomes (not )?ready", 1)
  add_shape("hw csum failure", 1)
  add_shape("martian (source|destination) " ADDRESS " from " ADDRESS ",( on)? dev [^ ]+")
  add_shape("unregister_netdevice: waiting for [^ ]+ to become free([.] Usage count = -?[0-9]+)?")
  add_shape("IPv6 duplicate address " ADDRESS "( used by " ADDRESS ")? detected|duplicate address detected", 1)
  add_shape("received packet on [^ ]+ with own address as source address( [(]addr:" ADDRESS ", vlan:[0-9]+[)])?")
  add_shape("device [^ ]+ entered promiscuous mode")
  add_shape("entered promiscuous mode", 1)
  add_shape("Route cache is full")
  add_shape("Marking clocksource .?[a-z0-9_-]+.? as unstable|[Cc]locksource [a-z0-9_-]+ unstable")
  add_shape("nfs: server [][A-Za-z0-9_.:-]+ (not responding(, still trying|, timed out)?|OK)")
}
function reduce(text,   k, before, after, message) {
  if (match(text, /^([A-Za-z0-9 :.+_-]* )?kernel: /)) text = substr(text, RLENGTH + 1)
  # These two come first, because the name of a process can imitate another message.
  if (match(text, /^(INFO: )?task .*:[0-9]+ blocked for more than [0-9]+ seconds/) && RLENGTH < 100)
    return substr(text, 1, RLENGTH)
  if (match(text, /^(Memory cgroup o|O)ut of memory: Kill(ed)? process [0-9]+ [(]/)) {
    message = substr(text, 1, RLENGTH); after = substr(text, RLENGTH + 1, 16)
    return message (match(after, /^.*[)]/) ? substr(after, 1, RLENGTH) : substr(after, 1, 15) ")")
  }
  for (k = 1; k <= SHAPES; k++) if (match(text, SHAPE[k])) {
    before = substr(text, 1, RSTART - 1); message = substr(text, RSTART, RLENGTH); after = substr(text, RSTART + RLENGTH)
    # Other messages have such a phrase as the name of a process or a file.
    if (before ~ /(Comm:|process|task) |[='"]|\[ *[0-9]+\]/ || after ~ /^[^ ]*\[[0-9]+\]|^ [(][0-9]+[)]|invoked oom/) return ""
    return (FOLLOWS_INTERFACE[k] ? name_interface(before) : "") message
  }
  return ""
}
function name_interface(before,   driver, word, words) { # returns "DRIVER BUS-ADDRESS INTERFACE: ", or a part of it
  if (match(before, /^[a-z][a-z0-9_-]+ [0-9a-f]+:[0-9a-f][0-9a-f]:[0-9a-f][0-9a-f][.][0-9]:? /) && RLENGTH < 40) {
    driver = substr(before, 1, RLENGTH); before = substr(before, RLENGTH + 1)
  }
  words = split(before, word, " ")
  return driver (words && length(word[words]) <= 16 ? word[words] " " : "")
}
