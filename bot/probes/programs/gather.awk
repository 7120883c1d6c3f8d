# Groups the processes by user, cgroup and name.
#
# The name comes last on each line, because it may contain anything. The script reads two links: `exe` for a name that
# the kernel truncated, and `ns/net` to find the pod of a container's process.

# Prints a "run" line for each group, and requests the links to read.
function programs(   k, process_count, pid, word, path, user, key, group_count, group_keys, count, first_start,
    last_start, lowest_limit, oldest, printed, start_time, state, flags, file_limit, user_id) {
  path = "/proc/owner"
  for (k = 1; k <= ROWS[path]; k++) {
    split(ROW[path, k], word)
    user_id = word[1]
    pid = substr(word[2], 7)
    user[pid] = user_id
  }
  process_count = processes()
  for (k = 1; k <= process_count; k++) {
    pid = PROC[k]
    if (!(pid in user) || split(AFTER[pid], word) < 20) continue
    state = word[1]
    flags = word[7]
    start_time = word[20]
    if (state ~ /[ZX]/ || int(flags / 2097152) % 2) continue # a zombie or a kernel thread (PF_KTHREAD)
    key = user[pid] "\t" programs_cgroup("/proc/" pid "/cgroup") "\t" NAME[pid]
    if (!(key in count)) {
      group_keys[++group_count] = key
      first_start[key] = last_start[key] = start_time
      oldest[key] = pid
    }
    count[key]++
    if (start_time + 0 < first_start[key] + 0) {
      first_start[key] = start_time
      oldest[key] = pid
    }
    if (start_time + 0 > last_start[key] + 0) last_start[key] = start_time
    path = "/proc/" pid "/limits"
    if (split(ROW[path, 1], word) < 5) continue
    file_limit = word[4] + 0
    if (!(key in lowest_limit) || file_limit < lowest_limit[key] + 0) lowest_limit[key] = file_limit
  }
  say("programs " group_count + 0)
  programs_users(group_keys, group_count)
  for (k = 1; k <= 2 * group_count; k++) {
    # host processes first
    key = group_keys[k > group_count ? k - group_count : k]
    pid = oldest[key]
    if ((k > group_count) != (key ~ /docker|kubepods|containerd|libpod|crio|lxc|machine\.slice/)) continue
    if (printed++ >= PROGRAMS_MAX_SHOWN) continue
    say("run " count[key] " " pid " " first_start[key] " " last_start[key] " " (key in lowest_limit ? lowest_limit[key] : "-") " " key)
    if (length(NAME[pid]) >= 15) ask("/proc/" pid "/exe")
    if (k > group_count) ask("/proc/" pid "/ns/net")
  }
}

# Prints "user UID NAME" for the users of the groups.
function programs_users(group_keys, group_count,   k, line, word, uid, user_id, user_name) {
  for (k = 1; k <= group_count; k++) {
    split(group_keys[k], word, "\t")
    user_id = word[1]
    uid[user_id] = 1
  }
  while ((getline line <"/etc/passwd") > 0) {
    if (split(line, word, ":") < 4) continue
    user_name = word[1]
    user_id = word[3]
    if (user_id in uid) say("user " user_id " " user_name)
    delete uid[user_id]
  }
  close("/etc/passwd")
}

# Returns the line of a cgroup file that names the unit or container.
function programs_cgroup(path,   k, line, found) {
  for (k = 1; k <= ROWS[path]; k++) {
    line = ROW[path, k]
    if (line ~ /^[^:]*:[^:]*:\/./) found = line
    if (line ~ /^(0:|[0-9]+:name=systemd):\/./) break
  }
  # The owner of a cgroup chooses the names below it. They must not add a column, or fill the section.
  gsub(/\t/, "?", found)
  return substr(found, 1, 600)
}
