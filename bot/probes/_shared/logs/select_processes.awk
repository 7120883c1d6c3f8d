# Prints where to list the descriptors of the processes whose status files are its arguments.
#
# A busy server has more descriptors than a visit can afford to list, so this leaves out what rarely has a log of its own:
# the many workers of one service, and the high descriptors of a process that has many. System users have limits of their
# own, so that other users cannot crowd them out.

# Returns the first line of a file, or "".
function read_line(file,   line) {
  getline line <file
  close(file)
  return line
}

# Returns whether enough processes of the same program and service have been taken. The first ones need no cgroup.
function is_further_worker(process,   name) {
  name = read_line(process "/comm")
  return by_name[name]++ >= MAX_WORKERS && by_service[name, read_line(process "/cgroup")]++
}

# Sets `field` from a status file. Returns whether it is that of a running user process.
function read_status(file, field,   line) {
  split("", field)
  # Kernel threads and zombies have no memory.
  while (!("VmPeak:" in field) && (getline line <file) > 0) {
    field[substr(line, 1, index(line, ":"))] = substr(line, index(line, ":") + 2)
  }
  close(file)
  return "VmPeak:" in field
}

# Returns the paths of a process's lowest descriptors.
function list_lowest(process,   descriptor, paths) {
  for (descriptor = 1; descriptor < MAX_DESCRIPTORS; descriptor++) paths = paths " " process "/fd/" descriptor
  return paths
}
BEGIN {
  for (k = 1; k < ARGC && k <= MAX_READ_PROCESSES; k++) {
    process = ARGV[k]
    sub(/\/status$/, "", process)
    if (is_further_worker(process) || !read_status(ARGV[k], field)) continue
    is_user = field["Uid:"] + 0 >= 1000
    if (selected[is_user]++ >= MAX_PROCESSES) continue
    if (field["FDSize:"] + 0 <= 2 * MAX_DESCRIPTORS) print process "/fd"
    else if (large_tables[is_user]++ < MAX_LARGE_TABLES) print list_lowest(process)
  }
}
