# Prints "listed|other:/proc/PID/fd/N" for each descriptor in the output of `ls -l` that may be a log.
#
# "listed" means that its path is below one of the lines of LISTED_DIRECTORIES in the environment.

# Returns whether a descriptor is written like a log. A database opens its files for reading too, and does not append.
function is_written_like_a_log(link, mode,   info, line, flags) {
  if (mode ~ /^l-w/ || link ~ /\/[12]$/) return 1
  info = link
  sub(/\/fd\//, "/fdinfo/", info)
  while (flags == "" && (getline line <info) > 0) {
    if (line ~ /^flags:/) flags = line
  }
  close(info)
  return flags ~ /[2367][0-7][0-7][0-7]$/ # O_APPEND is 02000
}

# Returns whether a path is that of a well-known kind of data, which is also appended to.
function is_data(path) {
  return path ~ /[.](aof|db|gz|ldb|lock|pid|sst|tmp|wal)$|\/(audit|chunks_head|pg_wal|wal)\// ||
    path ~ /(-bin|binlog)[.][0-9]+$|\/MANIFEST-[0-9]+$|\/00[0-9][0-9][0-9][0-9]+([.]log)?$/
}

# Returns whether a path is below a directory that was listed.
function is_listed(path,   k) {
  for (k = 1; k <= listed_count; k++) {
    if (listed[k] != "" && index(path, listed[k] "/") == 1) return 1
  }
  return 0
}
BEGIN { listed_count = split(ENVIRON["LISTED_DIRECTORIES"], listed, "\n") }
/^\/proc\/[0-9]+\/fd:$/ { directory = substr($0, 1, length($0) - 1) }
/^l.w/ && (arrow = index($0, " -> ")) {
  # any further arrow is part of the target
  target = substr($0, arrow + 4)
  if (target !~ /^\// || target ~ /^\/(dev|proc|sys)\/| [(]deleted[)]$/ || is_data(target)) next
  link = word[split(substr($0, 1, arrow - 1), word)]
  if (link !~ /\//) link = directory "/" link
  if (link !~ /^\/proc\/[0-9]+\/fd\/[0-9]+$/ || !is_written_like_a_log(link, $1)) next
  split(link, part, "/")
  pid = part[3]
  if (per_process[pid, is_listed(target)]++ < MAX_LOGS) print (is_listed(target) ? "listed:" : "other:") link
}
END {
  if (!NR) print "ls could not list the descriptors" >"/dev/stderr"
}
