# Finds the processes that hold the sockets, and what their threads are doing.

# Loads `owner` and `holders` by inode, and stores the targets of the descriptors of the processes in `limit`.
function read_descriptors(targets,   command, pid, descriptor, target, inode) {
  command = ENVIRON["LIST_DESCRIPTORS"] "list_descriptors /proc/[0-9]*/fd"
  split("", open_count)
  while ((command | getline) > 0) {
    pid = $1
    descriptor = $2
    target = $3
    open_count[pid]++
    if (pid in limit) targets[pid, descriptor] = target
    if (target !~ /^(socket|pipe):\[[0-9]+\]$/) continue
    inode = target
    gsub(/^socket:.|.$/, "", inode)
    if (inode in listed) update_owner(inode, pid, descriptor)
    if (!holds[inode, pid]++ && length(holders[inode]) < 2000) holders[inode] = holders[inode] " " pid
  }
  close(command)
}

# Selects the processes to sample: those that hold a pending socket, or send datagrams to one.
function select_processes(   inode, pids, k) {
  for (inode in listed) {
    if (kind[inode] == "unix-datagram" && peer[inode] in pending) {
      senders[peer[inode]] = senders[peer[inode]] holders[inode]
    }
  }
  for (inode in pending) {
    for (k = split(holders[inode] senders[inode], pids); k; k--) {
      if (!(pids[k] in sampled) && sampled_count++ < 1000) sampled[pids[k]] = 1
    }
  }
}

# Stores the context switches, thread states and CPU time of the selected processes, as sample 1 or 2.
function sample_threads(sample,   pid, files, command, part, path, line) {
  for (pid in sampled) {
    files = files " /proc/" pid "/task/*/status"
    path = "/proc/" pid "/stat"
    while ((getline <path) > 0) line = $0
    close(path)
    sub(/.*\) /, "", line)
    split(line, part)
    ticks[pid, sample] = part[12] + part[13] # utime and stime
  }
  if (files == "") return
  command = "for file in" files "; do echo $file; done | xargs grep -sHE '^(State|[a-z]*_ctxt_switches):'"
  while ((command | getline) > 0) {
    split($1, part, "/")
    pid = part[3]
    if ($1 ~ /State:$/) states[pid, sample] = states[pid, sample] $2
    else switches[pid, sample] += $2
  }
  close(command)
}

# Returns whether one of the processes has run, or may have.
function any_ran(pid_list,   pids, k, pid) {
  for (k = split(pid_list, pids); k; k--) {
    pid = pids[k]
    if (states[pid, 2] !~ /^[^R]+$/ || switches[pid, 1] != switches[pid, 2]) return 1
  }
  return 0
}

# Returns the flags for what kept the processes from running in both samples.
function describe_threads(pid_list, seconds,   pids, k, pid, flags) {
  for (k = split(pid_list, pids); k; k--) {
    pid = pids[k]
    if (states[pid, 1] ~ /D/ && states[pid, 2] ~ /D/) flags = flags ",disk"
    if ((states[pid, 1] states[pid, 2]) ~ /^[Tt]+$/) flags = flags ",stopped"
    if (states[pid, 1] ~ /R/ && states[pid, 2] ~ /R/ && ticks[pid, 2] - ticks[pid, 1] < 50 * seconds) {
      flags = flags ",starved"
    }
    if (open_count[pid] >= 0.98 * file_limit(pid)) flags = flags ",exhausted"
  }
  return flags
}

# Returns a process's soft limit on open files.
function file_limit(pid,   soft_limit) {
  soft_limit = proc_value("/proc/" pid "/limits", "Max open files") + 0
  return soft_limit ? soft_limit : 1e9
}
