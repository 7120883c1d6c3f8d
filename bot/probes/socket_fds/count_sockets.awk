# Counts the sockets of each process by state, and finds the owners of the listeners. Its input is the plan.
#
# One program runs find and ss itself, because a shell is slow at passing tens of thousands of lines between commands.

# Reads the given /proc/PID/fd directories in batches. A command line of sh -c is limited to 128 kB.
function scan_tables(tables,   table_count, table, i, batch, size) {
  table_count = split(tables, table)
  for (i = 1; i <= table_count; i++) {
    if (!walked[table[i]]++ && !(table[i] in huge && read_huge_table(table[i]))) {
      batch = batch " " table[i]
      size++
    }
    if (size == 2000 || size && i == table_count) {
      read_links(batch)
      batch = size = ""
    }
  }
}

# Reads the descriptors of every process.
function scan_all_tables(   command, tables) {
  command = "echo /proc/[0-9]*/fd"
  command | getline tables
  close(command)
  scan_tables(tables)
  unwalked = 0
}

# Calls add_link for the descriptors in the directories.
function read_links(tables,   command, rows, table, pid, descriptor, target) {
  # GNU find is cheaper than ls. It prints line breaks in a file name, so the name is cut too short to imitate a row.
  if (with_ls) command = ENVIRON["LIST_DESCRIPTORS"] "list_descriptors" tables
  else command = "exec find" tables " -printf '%h %f %.24l\\n' 2>/dev/null"
  table = "none" # an unset variable would equal a forged row that begins with 0
  while ((command | getline) > 0) {
    rows++
    descriptor = $2
    target = $3
    if ($1 != table) {
      if (!is_socket(target) || !with_ls && $1 !~ /^\/proc\/[0-9]+\/fd$/) {
        count_tun(target)
        continue
      }
      table = $1
      pid = substr(table, with_ls ? 1 : 7) + 0
      first_socket[pid] = total + 1
    }
    add_link(pid, descriptor, target)
  }
  close(command)
  if (!rows && !with_ls) {
    with_ls = 1
    read_links(tables)
  }
}

# Reads one large descriptor table, and returns whether that worked.
# readlink needs one system call for each link instead of two, but prints no names. They are matched by position, which
# fails with the readlink of busybox. A newline in a target adds a line, so the result is then discarded.
function read_huge_table(table,   pid, high, succeeded) {
  pid = substr(table, 7) + 0
  first_socket[pid] = total + 1
  gaps = 0
  # New descriptors take the lowest free number, so a huge table is usually dense and need not be listed.
  high = huge[table] + large
  succeeded = read_descriptors(table, pid, "seq 0 " high)
  if (succeeded && gaps > large + 1) {
    # the rest has higher numbers
    succeeded = read_descriptors(table, pid, "ls -f | awk '$1 == \".\" || $1 + 0 > " high "'")
  }
  if (!succeeded) {
    total = first_socket[pid] - 1
    delete last_socket[pid]
  }
  return succeeded
}

# Reads the descriptors that the command `list` prints, and returns whether each gave one line.
function read_descriptors(table, pid, list,   command, name_count, name, i) {
  command = "exec 2>/dev/null; cd " table " && set -- $(" list ") && echo \"$*\" && exec readlink -v \"$@\" 2>&1"
  if ((command | getline) > 0) name_count = split($0, name)
  while ((command | getline) > 0) {
    if (!add_link(pid, name[++i], $0) && /^readlink: /) gaps++
  }
  close(command)
  return name_count && i == name_count
}

# Returns whether a link's target is a socket.
function is_socket(target) { return target ~ /^socket:\[[0-9]+\]$/ }

# Counts a link's target in `tuns` if it is a TUN or TAP device.
function count_tun(target) { tuns += target ~ /^\/dev\/(net\/tun|tap[0-9]+)$/ }

# Stores a descriptor. Returns whether it is a socket.
function add_link(pid, descriptor, target) {
  if (!is_socket(target)) {
    count_tun(target)
    return 0
  }
  inodes[++total] = substr(target, 9, length(target) - 9)
  descriptors[total] = descriptor
  return last_socket[pid] = total
}

# Returns the number of a process's sockets.
function sockets_held(pid) { return last_socket[pid] - first_socket[pid] + 1 }

# Marks the namespaces in which a process has many sockets in `is_large`.
function find_large_namespaces(   pid, links, command, part, part_count) {
  for (pid in last_socket) {
    if (sockets_held(pid) > large) links = links " /proc/" pid "/ns/net"
  }
  command = "exec ls -ln" links " 2>/dev/null"
  while (links != "" && (command | getline) > 0) {
    if (/ -> net:/) {
      part_count = split($0, part, /[^0-9]+/)
      netns[part[part_count - 2]] = part[part_count - 1]
      is_large[part[part_count - 1]] = 1
    }
  }
  close(command)
}

# Loads the states of a namespace's TCP sockets.
function read_tcp(id, listeners_only,   pid, command) {
  if (!(id in has_tcp) || id in tcp_read) return
  pid = has_tcp[id] + 0 # only numbers reach a command line
  if (!has_ss || !listeners_only) tcp_read[id] = 1
  if (!has_ss) {
    read_table(pid, "tcp")
    read_table(pid, "tcp6")
    return
  }
  command = "exec " (id == ENVIRON["NETNS_SELF"] ? "" : "nsenter -t " pid " -n ") unprivileged " ss"
  # the kernel walks the connections of all namespaces once for each address family
  if ((getline <("/proc/" pid "/net/sockstat6")) > 0 && $3 == 0) command = command " -4"
  close("/proc/" pid "/net/sockstat6")
  if (listeners_only) {
    list_tcp(command " -tne state listening", "LISTEN")
    return
  }
  # -i doubles the cost, so among many connections it is used only for the oldest ones
  if (in_use[id] > crowd) crowded[id] = command
  # FIN_WAIT2 is mostly what closed sockets leave behind, so it is listed only if open ones are missing
  if (in_use[id] - list_tcp(command (id in crowded ? "" : " -i") " -tane exclude time-wait exclude fin-wait-2") > 10) {
    list_tcp(command " -tne state fin-wait-2", "FIN-WAIT-2")
  }
}

# Loads the output of an ss command into `state`, and returns the number of sockets. ss omits the state if `only` one is
# listed.
function list_tcp(command, only,   inode, socket_state, rows, address, closing, lines, has_header, receive_queue,
    local_end) {
  while ((command | getline) > 0) {
    lines++
    if (!has_header) has_header = /Recv-Q/ # TCP-MD5 keys can precede it
    if (/^[ \t]/) {
      if (socket_state == "CLOSE-WAIT") age[inode] = value_of(" lastack:")
      continue
    }
    if ((inode = value_of(" ino:")) == "") continue
    socket_state = only ? only : tcp_state($1)
    if (socket_state == "") continue
    rows += socket_state != "SYN-RECV"
    if (socket_state == "LISTEN") {
      listener[inode] = state[inode] = "listen"
    } else if (socket_state != "CLOSE-WAIT") {
      state[inode] = state_name(socket_state)
    } else {
      receive_queue = $2
      local_end = $4
      if (local_end != address) {
        address = local_end
        closing = "close_wait " port_of(address)
      }
      state[inode] = closing
      peer[inode] = $5
      has_unread_data[inode] = receive_queue > 1 # the FIN counts as one byte
    }
  }
  close(command)
  if (lines && !has_header) print "ss: unrecognized output" >"/dev/stderr"
  return rows
}

# Returns the port of ADDRESS:PORT.
function port_of(address,   part_count, part) {
  part_count = split(address, part, ":")
  return part[part_count] + 0
}

# Returns the age of a CLOSE_WAIT socket in milliseconds, or 0 if it is unknown.
function read_age(pid, inode,   word, port, command, max_age) {
  if (inode in age || !(netns[pid] in crowded)) return age[inode] + 0
  split(state[inode], word)
  port = word[2]
  command = crowded[netns[pid]] " -tni state close-wait sport = :" port " dport = :" port_of(peer[inode])
  while ((command | getline) > 0) {
    if (value_of(" lastack:") + 0 > max_age + 0) max_age = value_of(" lastack:")
  }
  close(command)
  return max_age + 0
}

# Returns the text after a key in the current row, or "". match() is slow on the long rows of ss.
function value_of(key,   at, rest) {
  if (!(at = index($0, key))) return ""
  rest = substr($0, at + length(key), 21) " "
  return substr(rest, 1, index(rest, " ") - 1)
}

# Returns a state of ss in the spelling of the output.
function state_name(word,   name) {
  if (!(word in names)) {
    name = tolower(word)
    gsub(/-/, "_", name)
    names[word] = name
  }
  return names[word]
}

# Loads a socket table of /proc/PID/net into `state`.
function read_table(pid, name,   path, family, inode_column, state_code) {
  path = "/proc/" pid "/net/" name
  family = name
  sub(/(lite)?6?$/, "", family)
  if (name == "unix") inode_column = 7
  else if (name == "packet") inode_column = 9
  else inode_column = 10
  while ((getline <path) > 0) {
    state_code = $4
    # the path of a unix socket can imitate a row, so only TCP may replace a state
    if (family == "tcp") state[$inode_column] = names[state_code]
    else if (state[$inode_column] == "") state[$inode_column] = family
    if (family == "tcp" && is_listen_state(state_code)) listener[$inode_column] = "listen"
  }
  close(path)
}

# Loads the socket tables of the large namespaces, or of all.
function read_namespaces(all,   word_count, word, i, k, name) {
  word_count = split(ENVIRON["NETNS"], word)
  for (i = 1; i < word_count; i += 3) {
    if ((all || word[i] in is_large) && !tables_read[word[i]]++) {
      read_tcp(word[i], 0)
      for (k = split("unix netlink packet raw raw6 udp udp6 udplite udplite6 icmp icmp6", name); k; k--) {
        read_table(word[i + 1], name[k])
      }
    }
  }
}

# Counts the sockets of every process again. `all_namespaces` says that the tables of all namespaces were read.
function count_all(all_namespaces,   pid) {
  detached = 0
  split("", counted)
  split("", dead)
  for (pid in last_socket) count_process(pid, all_namespaces || sockets_held(pid) > large)
}

# Stores a process's counts by state in `counts`, and its finished sockets in `dead`.
function count_process(pid, complete,   i, inode, name, tally, count, word, top_count, lowest, kept, ages, oldest,
    oldest_age, unread, state_word, port) {
  for (i = first_socket[pid]; i <= last_socket[pid]; i++) {
    inode = inodes[i]
    name = state[inode]
    tally[name]++
    if (name == "listen") {
      update_owner(inode, pid, descriptors[i])
      if (inode in queued) acceptors[inode " " pid] = 1
    } else if (name ~ /^close_wait/) {
      unread[name] += has_unread_data[inode]
      # without an age, the inode number gives the order of creation
      kept = keep_oldest(i, inode in age ? age[inode] + 0 : -inode, kept, ages, oldest)
    } else if (name == "" && complete) {
      detached += !counted[inode]++
      # a process reuses the lowest free descriptor, so leaked ones accumulate there
      if (tally[name] <= large) lowest = lowest " " descriptors[i] ":" inode
    }
  }
  counts[pid] = ""
  for (name in tally) {
    split(name, word)
    state_word = word[1]
    port = word[2]
    if (name != "") count[state_word] += tally[name]
    else if (complete) count["detached"] += tally[name]
    else count["unread"] += tally[name]
    if (port != "" && tally[name] > top_count) {
      top_count = tally[name]
      counts[pid] = " close_wait_port=" port " close_wait_on_port=" top_count
      if (unread[name]) counts[pid] = counts[pid] " close_wait_unread=" unread[name]
    }
  }
  for (name in count) counts[pid] = counts[pid] " " name "=" count[name]
  unlisted[pid] = count["detached"] + 0
  if (unlisted[pid] > large) dead["detached " pid " 0"] = lowest
  if (count["close_wait"] <= large) return
  # Reading an age can start ss, so it is done only for the first few processes.
  if (ages_read++ < 8) oldest_age = read_age(pid, inodes[oldest[1]])
  else oldest_age = age[inodes[oldest[1]]]
  name = sprintf("close_wait %s %.0f", pid, oldest_age)
  for (i = 1; i <= kept; i++) dead[name] = dead[name] " " descriptors[oldest[i]] ":" inodes[oldest[i]]
}

# Inserts a socket into the sorted list of the oldest. Returns how many are kept.
function keep_oldest(socket, own_age, kept, ages, oldest,   k) {
  if (kept >= large && own_age <= ages[kept]) return kept
  if (kept < large) kept++
  for (k = kept; k > 1 && ages[k - 1] < own_age; k--) {
    ages[k] = ages[k - 1]
    oldest[k] = oldest[k - 1]
  }
  ages[k] = own_age
  oldest[k] = socket
  return kept
}

# Returns the number of listeners without an owner.
function count_unowned(   inode, lost) {
  for (inode in listener) lost += !(inode in owner)
  return lost + 0
}

# Returns whether many unlisted sockets of a namespace have no known holder.
function has_unexplained(   pid, id, held) {
  for (pid in netns) held[netns[pid]] += unlisted[pid]
  for (id in unlisted_in) {
    if (unlisted_in[id] - held[id] > large) return 1
  }
  return 0
}

# Prints the totals, the listeners' owners and the counts of the largest processes.
function report(   inode, threshold, process_count, pid, wanted) {
  print "unwalked", (unwalked + 0) closed
  if (detached) print "spare", unlisted_tcp ended
  print "detached", detached
  print "tuns", tuns + 0
  print "lost", count_unowned()
  print "total", total + 0
  for (inode in owner) {
    print "owner", inode, owner[inode]
    wanted[owner[inode]] = 1
  }
  for (threshold = 1; ; threshold *= 2) {
    process_count = 0
    for (pid in last_socket) process_count += sockets_held(pid) >= threshold
    if (process_count <= shown) break
  }
  for (pid in last_socket) {
    if (sockets_held(pid) >= threshold || pid in wanted) print "holds", pid counts[pid]
  }
}

# Writes a record for later probes.
function carry(line) { print line >"/proc/self/fd/4" }

# Writes the records `owner` and `accepts`.
function carry_listeners(   key, written) {
  # `listen_queues` reads the configuration of these servers in its last sample
  if (has_record("drops") || has_record("waiting")) {
    for (key in owner) {
      if (written++ < 500) carry("owner " key " " owner[key])
    }
  }
  written = 0
  for (key in acceptors) {
    if (written++ < 64) carry("accepts " key)
  }
}

# Writes the `left-open` records, for `left_open` to check again.
function carry_dead_sockets(   key, groups, socket_count, i, socket, line) {
  for (key in dead) groups++
  if (groups && (getline <"/proc/uptime") > 0) carry("left-open since " $1)
  for (key in dead) {
    socket_count = split(dead[key], socket)
    line = key
    for (i = 1; i <= socket_count && i * groups <= 2000; i++) line = line " " socket[i] # $CARRY is small
    carry("left-open " line)
  }
}

# Loads the records of `listen_queues` and `sockstat`.
function load_records(   i, records, field, inode, netns_id, socket_count) {
  has_listeners = has_record("looked") # whether `listen_queues` has read the listeners
  for (i = read_records("only-listeners", records); i; i--) delete has_tcp[records[i]]
  for (i = read_records("listens", records); i; i--) {
    split(records[i], field)
    inode = field[2]
    listener[inode] = state[inode] = "listen"
  }
  for (i = read_records("queued", records); i; i--) {
    split(records[i], field)
    inode = field[2]
    queued[inode] = 1
  }
  for (i = read_records("unlisted", records); i; i--) {
    split(records[i], field)
    netns_id = field[1]
    socket_count = field[2]
    unlisted_in[netns_id] = socket_count
  }
}
$1 == "now" { first_tables = substr($0, 4) }
$1 == "later" { deferred_tables = substr($0, 6) }
$1 == "huge" { huge[$2] = $3 }
$1 == "tcp" {
  has_tcp[$2] = $3
  in_use[$2] = $4
}
$1 == "unwalked" { unwalked = $2 }
$1 == "spare" { unlisted_tcp = $2 }
$1 == "closed" { closed = "\n" $0 }
$1 == "ended" { ended = ended "\n" $0 }
END {
  states = "established syn_sent syn_recv fin_wait_1 fin_wait_2 time_wait close close_wait last_ack listen closing"
  for (n = split(states, word); n; n--) names[sprintf("%02X", n)] = word[n]
  names["ESTAB"] = "established"
  load_records()
  if (first_tables == "" && !unwalked) scan_all_tables()
  else scan_tables(first_tables)
  find_large_namespaces()
  read_namespaces(0)
  if (!has_listeners) {
    for (id in has_tcp) read_tcp(id, 1)
  }
  count_all(0)
  unexplained = has_unexplained()
  if (deferred_tables != "" && count_unowned()) {
    unwalked -= split(deferred_tables, word)
    scan_tables(deferred_tables)
    count_all(0)
  }
  # A socket missing from its namespace's tables is detached or belongs to another namespace. The other namespaces are
  # read only if the kernel's count of detached TCP sockets is too low to explain the missing ones.
  all_namespaces = unexplained || detached > unlisted_tcp
  all_processes = unwalked && (unexplained || count_unowned())
  if (all_processes) scan_all_tables()
  if (all_namespaces) read_namespaces(1)
  if (all_namespaces || all_processes) count_all(all_namespaces)
  report()
  carry_listeners()
  carry_dead_sockets()
}
