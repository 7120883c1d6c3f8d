# Samples the queues of the namespaces in $PLAN until the next sample is due.
# Prints "NAMESPACE INODE LIMIT LOOKS LOWEST PEAK PATH" for each listener at which enough connections waited.
#
# A socket's name can imitate rows of /proc/net/unix, and two sockets can have the same name. So that file only shows
# when it is worth asking ss, which loads unix_diag. If ss cannot answer, the limit is 0, and no fix is proposed.

# Returns the uptime in centiseconds.
function centiseconds(   line) {
  getline line <"/proc/uptime"
  close("/proc/uptime")
  return line * 100
}

# Fills `waiting` with the queue lengths in namespace i, by inode. Returns the longest queue.
function read_table(i, waiting,   file, line, word, name, inodes, count, longest, flags, state, inode) {
  file = "/proc/" pid[i] "/net/unix"
  while ((getline line <file) > 0) {
    # The flag 00010000 marks a listener, and state 02 a socket that is connecting.
    if (line !~ / 00010000 | 02 +0 / || split(line, word) < 8) continue
    flags = word[4]
    state = word[6]
    inode = word[7]
    if (inode !~ /^[0-9]+$/ || length(inode) > 20) continue
    name = line
    sub(/^[^ ]+ +[^ ]+ +[^ ]+ +[^ ]+ +[^ ]+ +[^ ]+ +[^ ]+ /, "", name)
    if (flags == "00010000") {
      inodes[name] = inode
    } else if (state == "02" && inode == 0 && ++count[name] > longest) {
      # A connection that was not accepted yet has the path of its listener, and no inode.
      longest = count[name]
    }
  }
  close(file)
  for (name in count) {
    if (name in inodes) {
      waiting[inodes[name]] = count[name]
      if (!((i, inodes[name]) in limit)) path[i, inodes[name]] = name
    }
  }
  return longest + 0
}

# Returns the words that run a command in namespace i.
function command_prefix(i) { return id[i] == ENVIRON["NETNS_SELF"] ? "" : "nsenter -t " (pid[i] + 0) " -n " }

# Fills `waiting` with the exact queue lengths. Returns whether ss answered.
function read_with_ss(i, waiting,   command, line, word, word_count, inode, rows, limits, ended, queued, backlog) {
  # ss prints names unchanged too, but can leave out those with a line break.
  command = command_prefix(i) "ss -xln not src '*\n*' 2>/dev/null && echo end"
  while ((command | getline line) > 0) {
    if (line == "end") ended = 1
    if ((word_count = split(line, word)) < 7 || word[2] != "LISTEN") continue
    queued = word[3]
    backlog = word[4]
    rows++
    limits += backlog > 0
    inode = word[word_count - 2]
    named[i, inode] = 1
    if (queued == 0) continue
    waiting[inode] = queued + 0
    limit[i, inode] = backlog
    sub(/^[^ ]+ +[^ ]+ +[^ ]+ +[^ ]+ +/, "", line)
    sub(/ *[0-9]+ +[^ ]+ +[^ ]+ *$/, "", line)
    path[i, inode] = line == "" ? "?" : line
  }
  close(command)
  return ended && (limits || !rows) # without unix_diag, all numbers are 0
}

# Adds the listeners that ss left out.
function add_unnamed(i, listed, waiting,   inode, missing, command, line, word, queued, backlog) {
  for (inode in listed) {
    if (listed[inode] >= MIN_WAITING && !((i, inode) in named)) missing = 1
  }
  if (!missing) return
  command = command_prefix(i) "\"${HOST_PYTHON:-python3}\" -I -S -c \"$LIST_LISTENERS\" 2>/dev/null"
  while ((command | getline line) > 0) {
    split(line, word)
    inode = word[1]
    queued = word[2]
    backlog = word[3]
    if (queued == 0 || (i, inode) in named) continue
    waiting[inode] = queued + 0
    limit[i, inode] = backlog
    path[i, inode] = "?"
  }
  close(command)
}

# Updates the lowest and the peak length of each queue.
function update_extremes(i, waiting,   inode, key) {
  for (inode in waiting) {
    key = i SUBSEP inode
    if (!seen[key]++ || waiting[inode] < lowest[key]) lowest[key] = waiting[inode]
    if (waiting[inode] > peak[key]) peak[key] = waiting[inode]
  }
}

# Reads the queues of namespace i once.
function sample_namespace(i,   listed, exact, crowded) {
  samples[i]++
  split("", listed)
  split("", exact)
  crowded = read_table(i, listed) >= MIN_WAITING
  if (crowded) busy = 1
  if (crowded && read_with_ss(i, exact)) {
    add_unnamed(i, listed, exact)
    update_extremes(i, exact)
  } else {
    update_extremes(i, listed)
  }
}
BEGIN {
  namespace_count = split(ENVIRON["PLAN"], plan) / 3
  for (i = 1; i <= namespace_count; i++) {
    mode[i] = plan[3 * i - 2]
    id[i] = plan[3 * i - 1]
    pid[i] = plan[3 * i]
    sample_namespace(i)
  }
  while (centiseconds() + 10 < ENVIRON["NEXT_SAMPLE"] + 0 && !system(busy ? "exec sleep 0.03" : "exec sleep 0.1")) {
    for (i = 1; i <= namespace_count; i++) {
      if (mode[i] == "unix-watch") sample_namespace(i)
    }
  }
  for (key in peak) {
    if (peak[key] >= MIN_WAITING) {
      split(key, part, SUBSEP)
      i = part[1]
      inode = part[2]
      printf "%s %s %.0f %d %d %d %s\n", id[i], inode, limit[key], samples[i],
        (seen[key] < samples[i] ? 0 : lowest[key]), \
        peak[key], path[key]
    }
  }
}
