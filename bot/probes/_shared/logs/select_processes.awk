# Prints where to list the descriptors of the processes whose status files are its arguments.
#
# A busy server has more descriptors than a visit can afford to list, so this leaves out what rarely has a log of its own:
# the many workers of one server, and the high descriptors of a process that has many. System users have limits of their
# own, so that other users cannot crowd them out.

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

# Returns the paths to list for a process.
function list_paths(directory, table_size,   descriptor, paths) {
  if (table_size <= 2 * MAX_DESCRIPTORS) return directory
  for (descriptor = 1; descriptor < MAX_DESCRIPTORS; descriptor++) paths = paths " " directory "/" descriptor
  return paths
}
BEGIN {
  for (k = 1; k < ARGC && k <= MAX_READ_PROCESSES; k++) {
    if (!read_status(ARGV[k], field) || siblings[field["PPid:"], field["Uid:"], field["Name:"]]++ >= MAX_SIBLINGS) continue
    directory = ARGV[k]
    sub(/status$/, "fd", directory)
    is_user = field["Uid:"] + 0 >= 1000
    if (field["FDSize:"] + 0 > 2 * MAX_DESCRIPTORS && large_tables[is_user]++ >= MAX_SIBLINGS) continue
    if (selected[is_user]++ < MAX_PROCESSES) print list_paths(directory, field["FDSize:"] + 0)
  }
}
