# Prints socket counts and memory, and selects namespaces if TCP memory is near its pressure threshold.
#
# The page size is computed from a process's size in kilobytes and in pages.

function sockstat(   i, k, used, listed, pressure, word) {
  spaces()
  for (k = 1; k <= LINES; k++) if (CARRIED[k] ~ /^pressure / && split(CARRIED[k], word)) pressure = word[3]
  for (i = 1; i <= SPACES; i++) {
    if (is_idle(i)) { say("idle " ID[i]); continue }
    sockstat_say(net(i, "sockstat"))
    if (!has_only_tcp4(i)) sockstat_say(net(i, "sockstat6"))
    used = all_sockets(i)
    if ((listed = used && sockstat_adds_up(i) ? used : sockstat_listed(i)) == "") continue
    say(net(i, "protocols") ":sockets: listed " listed)
    if (SAMPLE == 1 && used - listed > SOCKSTAT_MIN_UNLISTED && used - listed > 0.3 * used) {
      carry("adrift " ID[i] " " PID[i]); carry("unlisted " ID[i] " " used - listed)
    }
  }
  if (SAMPLE == 1) { sockstat_machine(); return }
  if (pressure != "" && sockets_of(OWN ? OWN : 1, "TCP", "mem") * 100 > pressure * SOCKSTAT_NEAR_PERCENT)
    for (i = 1; i <= SPACES; i++) if (tcp4_sockets(i) + tcp6_sockets(i)) ask(ID[i] " " PID[i])
}
function sockstat_say(path,   k, n, line) {
  n = split(file_text(path), line, "\n")
  for (k = 1; k <= n; k++) if (line[k] ~ /^(sockets|TCP6?|UDP6?):/) say(path ":" line[k])
}
function sockstat_adds_up(i,   unix, line) { # whether the files that other probes read too account for every socket
  if (has_only_tcp(i)) return 1
  if (SAMPLE > 1 || short_unix_table(i) == "") return 0
  unix = split(short_unix_table(i), line, "\n") - 3 # without the header, and the empty parts at both ends
  return all_sockets(i) == tcp4_sockets(i) + tcp6_sockets(i) + sockets_of(i, "UDP", "inuse") + unix
}
function sockstat_listed(i,   k, n, line, word, listed) { # "" if the file cannot be read
  n = split(file_text(net(i, "protocols")), line, "\n")
  for (k = 1; k <= n; k++) if (split(substr(line[k], 1, 50), word) && word[3] > 0) listed += word[3]
  return n ? listed + 0 : ""
}
function sockstat_machine(   k, n, at, file, path, word, size) {
  path = "/proc/meminfo"
  for (k = 1; k <= ROWS[path]; k++) if (ROW[path, k] ~ /^Mem(Total|Available): /) say(path ":" ROW[path, k])
  at = "/proc/sys/net/ipv4/"; n = split("tcp_rmem tcp_mem udp_mem tcp_max_orphans", file)
  for (k = 1; k <= n; k++) if (ROWS[at file[k]]) say(at file[k] ":" ROW[at file[k], 1])
  if (split(ROW[at "tcp_mem", 1], word) == 3) carry("pressure x " word[2])
  if (match(ROW["/proc/sys/kernel/osrelease", 1], /^[0-9.]+/))
    say("kernel " substr(ROW["/proc/sys/kernel/osrelease", 1], 1, RLENGTH))
  path = "/proc/self/status"
  for (k = 1; k <= ROWS[path]; k++) if (split(ROW[path, k], word) && word[1] == "VmSize:") size = word[2]
  split(ROW["/proc/self/statm", 1], word); say("page " size " " word[1])
}
