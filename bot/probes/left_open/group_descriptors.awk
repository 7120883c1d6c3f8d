# Groups the descriptors of the processes in `limit` by what they are, and who is at the other end.

# Returns another process that holds a socket or pipe, or 0.
function other_holder(inode, pid,   pids, k) {
  if (inode in owner && owner[inode] != pid) return owner[inode]
  for (k = split(holders[inode], pids); k; k--) {
    if (pids[k] != pid) return pids[k]
  }
  return 0
}

# Returns a path's directory, with its final slash.
function directory_of(path) {
  sub(/[^\/]*$/, "", path)
  return path
}

# Returns a path as it may leave the host, or "*".
function printable_path(path) {
  gsub(/[^!-~]/, "?", path)
  return may_name_files ? substr(path, 1, 200) : "*"
}

# Returns "KIND PEER_PID NAME" for a descriptor's target. The name is "*" if there is none.
function classify(target, pid,   inode, address) {
  if (target ~ /^pipe:\[[0-9]+\]$/) return "pipe " other_holder(substr(target, 1, length(target) - 1), pid) " *"
  if (target ~ /^anon_inode:/) {
    gsub(/^anon_inode:|[^a-z_-]/, "", target)
    return "anonymous 0 " target
  }
  if (target !~ /^socket:\[[0-9]+\]$/) {
    if (target ~ /[?][(]deleted[)]$/) return "deleted 0 *"
    if (copies[pid, target] >= MIN_COPIES) return "file 0 " printable_path(target)
    target = directory_of(target)
    return "files 0 " (copies[pid, target] >= MIN_COPIES ? printable_path(target) : "*")
  }
  inode = substr(target, 9, length(target) - 9)
  if (!(inode in listed)) return "socket 0 *"
  if (kind[inode] == "udp") return "udp 0 *"
  if (kind[inode] ~ /^unix/) return kind[inode] " " other_holder(peer[inode], pid) " " name[inode]
  if (kind[inode] != "tcp-accepted") return kind[inode] " 0 " name[inode]
  address = peer[inode]
  sub(/:[0-9]+$/, "", address)
  return "tcp-accepted 0 " address
}

# Prints a "table" row for each process, and a "descriptors" row for each of its largest groups.
function report_descriptors(before, after, seconds,   key, part, pid, group, inode, count, used, first_count,
    client_count, k, largest, other_pid) {
  for (key in after) {
    split(key, part, SUBSEP)
    pid = part[1]
    copies[pid, after[key]]++
    copies[pid, directory_of(after[key])]++
  }
  for (key in before) {
    split(key, part, SUBSEP)
    pid = part[1]
    first_count[pid]++
    group = pid " " classify(before[key], pid)
    inode = substr(before[key], 9, length(before[key]) - 9)
    if (!(key in after) || after[key] != before[key]) used[group]++
    else if (inode in first_taken && taken[inode] > first_taken[inode] + 1) used[group]++
    else if (inode in listed && is_unanswered(inode) && send_age[inode] < REPLY_SECONDS) used[group]++
  }
  for (key in after) {
    split(key, part, SUBSEP)
    pid = part[1]
    group = classify(after[key], pid)
    count[pid " " group]++
    client_count[pid] += group ~ /^[a-z]*-accepted/
  }
  for (pid in first_count) {
    if (!open_count[pid]) continue
    named[pid] = 1
    printf "table %s %s %.0f %d %d %d %.1f\n", table_space[pid], pid, limit[pid], first_count[pid], open_count[pid],
      client_count[pid], seconds
    for (k = 0; k < MAX_GROUPS; k++) {
      largest = ""
      for (group in count) {
        if (index(group, pid " ") == 1 && (largest == "" || count[group] > count[largest])) largest = group
      }
      if (largest == "") break
      printf "descriptors %d %d %s\n", count[largest], used[largest], largest
      split(largest, part)
      other_pid = part[3]
      if (other_pid) named[other_pid] = 1
      delete count[largest]
    }
  }
}
