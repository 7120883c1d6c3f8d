# Prints the host's name, kernel, distribution, boot id, page size and missing tools.

# Prints KEY=VALUE lines, and requests "page" and "machine" if they are missing.
function identity(   k, path, word, effective_uid, size, size_in_pages, page) {
  say("hostname=" ROW["/proc/sys/kernel/hostname", 1])
  say("kernel=" ROW["/proc/sys/kernel/osrelease", 1])
  say("boot_id=" ROW["/proc/sys/kernel/random/boot_id", 1])
  path = "/proc/self/status"
  for (k = 1; k <= ROWS[path]; k++) {
    if (split(ROW[path, k], word) && word[1] ~ /^(Uid|VmSize):$/) {
      effective_uid = word[3]
      if (word[1] == "Uid:") say("uid=" effective_uid)
      else size = word[2] * 1024
    }
  }
  path = "/proc/stat"
  for (k = 1; k <= ROWS[path]; k++) {
    if (ROW[path, k] ~ /^(btime [0-9]+$|cpu[0-9])/) say(ROW[path, k])
  }
  path = "/etc/os-release"
  for (k = 1; k <= ROWS[path]; k++) {
    if (ROW[path, k] ~ /^(ID|PRETTY_NAME|VERSION_ID)=/) say(ROW[path, k])
  }
  for (k = 1; k <= ROWS["missing-tool"]; k++) say("missing=" ROW["missing-tool", k])
  # the same size in bytes and in pages; it may grow between the two reads
  split(ROW["/proc/self/statm", 1], word)
  size_in_pages = word[1] + 0
  if (size > 0 && size_in_pages > 0) {
    for (page = 4096; page * 1.5 < size / size_in_pages; ) page *= 2
  }
  if (page) say("page_size=" page)
  else ask("page")
  path = "/proc/sys/kernel/arch" # since Linux 6.1
  if (ROWS[path]) say("machine=" ROW[path, 1])
  else ask("machine")
}
