# Groups the processes by user, cgroup and name.
#
# The name comes last on each line, because it may contain anything. The script reads two links: `exe` for a name that
# the kernel truncated, and `ns/net` to find the pod of a container's process.

# Prints a "run" line for each group, and requests the links to read.
function programs(   k, n, pid, word, path, user, key, m, row, count, first, last, lowest_limit, oldest, printed, start_time) {
  path = "/proc/owner"
  for (k = 1; k <= ROWS[path]; k++) { split(ROW[path, k], word); user[substr(word[2], 7)] = word[1] }
  n = processes()
  for (k = 1; k <= n; k++) {
    pid = PROC[k]
    # skip zombies and kernel threads (PF_KTHREAD)
    if (!(pid in user) || split(AFTER[pid], word) < 20 || word[1] ~ /[ZX]/ || int(word[7] / 2097152) % 2) continue
    start_time = word[20]
    key = user[pid] "\t" programs_cgroup("/proc/" pid "/cgroup") "\t" NAME[pid]
    if (!(key in count)) { row[++m] = key; first[key] = last[key] = start_time; oldest[key] = pid }
    count[key]++
    if (start_time + 0 < first[key] + 0) { first[key] = start_time; oldest[key] = pid }
    if (start_time + 0 > last[key] + 0) last[key] = start_time
    path = "/proc/" pid "/limits"
    if (split(ROW[path, 1], word) < 5) continue
    if (!(key in lowest_limit) || word[4] + 0 < lowest_limit[key] + 0) lowest_limit[key] = word[4] + 0
  }
  say("programs " m + 0)
  programs_users(row, m)
  for (k = 1; k <= 2 * m; k++) { # host processes first
    key = row[k > m ? k - m : k]; pid = oldest[key]
    if ((k > m) != (key ~ /docker|kubepods|containerd|libpod|crio|lxc|machine\.slice/)) continue
    if (printed++ >= PROGRAMS_MAX_SHOWN) continue
    say("run " count[key] " " pid " " first[key] " " last[key] " " (key in lowest_limit ? lowest_limit[key] : "-") " " key)
    if (length(NAME[pid]) >= 15) ask("/proc/" pid "/exe")
    if (k > m) ask("/proc/" pid "/ns/net")
  }
}

# Prints "user UID NAME" for the users of the groups.
function programs_users(row, m,   k, line, word, uid) {
  for (k = 1; k <= m; k++) { split(row[k], word, "\t"); uid[word[1]] = 1 }
  while ((getline line <"/etc/passwd") > 0) if (split(line, word, ":") > 3 && word[3] in uid) {
    say("user " word[3] " " word[1]); delete uid[word[3]]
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
