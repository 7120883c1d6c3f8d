# Prints the statistics of conntrack, the neighbour tables, softnet and the file table.
#
# netdev_max_backlog exists only in the initial network namespace. Conntrack has a row for each CPU in each namespace:
# only the columns for drops and errors are kept, and only rows in which one is not 0. The last sample requests
# "NAMESPACE PID" for the conntrack tables that are nearly full.

# Prints "PATH:LINE" for each table.
function kernel_tables(   i, k, is_initial_netns, file_count, path, file_names, column, limit, entries,
    full_count) {
  spaces()
  is_initial_netns = ROWS["/proc/sys/net/core/netdev_max_backlog"] > 0
  say("machine " (is_initial_netns ? "yes" : ""))
  path = "/proc/meminfo"
  for (k = 1; k <= ROWS[path]; k++) {
    if (ROW[path, k] ~ /^MemAvailable:/) say(ROW[path, k])
  }
  file_count = 0
  if (is_initial_netns) {
    file_count = split("net/softnet_stat net/stat/arp_cache net/stat/ndisc_cache sys/fs/file-nr", file_names, " ")
  }
  for (i = 1; i <= file_count; i++) {
    path = "/proc/" file_names[i]
    for (k = 1; k <= ROWS[path]; k++) say(path ":" ROW[path, k])
  }
  limit = ROW["/proc/sys/net/netfilter/nf_conntrack_max", 1] + 0
  for (i = 1; i <= SPACES; i++) {
    if (is_idle(i)) {
      say("idle " ID[i])
      continue
    }
    entries = kernel_tables_conntrack(net(i, "stat/nf_conntrack"), column)
    if (i == OWN) entries = ROW["/proc/sys/net/netfilter/nf_conntrack_count", 1] + 0
    if (SAMPLE > 1 && limit && entries >= 0.9 * limit && full_count++ < KERNEL_TABLES_MAX_SAMPLED) ask(ID[i] " " PID[i])
  }
}

# Prints the selected columns of one namespace's conntrack statistics, and returns its number of entries.
function kernel_tables_conntrack(path, column,   k, line, word, rows, lost, entries) {
  while ((getline line <path) > 0) {
    if (!rows++) {
      if (!(0 in column)) kernel_tables_columns(line, column)
      say(path ":" column[0])
      continue
    }
    split(line, word)
    lost = ""
    for (k = 1; k in column; k++) lost = lost " " word[column[k]]
    if (rows == 2 || lost ~ /[1-9a-f]/) say(path ":" word[1] lost)
  }
  close(path)
  if (rows < 2) return 0
  # Not every awk reads hexadecimal numbers.
  for (k = 1; k <= length(word[1]); k++) entries = 16 * entries + index("123456789abcdef", substr(word[1], k, 1))
  return entries
}

# Stores the positions of the drop and error columns. Puts the names into column[0].
function kernel_tables_columns(header, column,   k, column_count, word, kept) {
  column_count = split(header, word)
  column[0] = word[1]
  for (k = 2; k <= column_count; k++) {
    if (word[k] ~ /^(invalid|insert_failed|drop|early_drop|clashres|clash_resolve)$/) {
      column[++kept] = k
      column[0] = column[0] " " word[k]
    }
  }
}
