# Selects the descriptor tables and namespaces to read.
#
# Kernels before 6.2 do not report the sizes, so every table is read. `spare` is the number of TCP sockets in no list.

function socket_fds(   i, k, n, pid, size, told, path, now, fat, left, word, inuse, alloc, closed, some) {
  processes()
  # processes that this user may not inspect; kernel threads (PF_KTHREAD) have no descriptors
  n = split(ENVIRON["NETNS_CLOSED"], closed)
  for (i = k = 0; i < n; ) if ((pid = closed[++i]) in AFTER && split(AFTER[pid], word) && !(int(word[7] / 2097152) % 2))
    if (++k <= 3) some = some " " pid
  if (k) ask("closed " k some)
  path = "/proc/sizes"
  for (k = 1; k <= ROWS[path]; k++) {
    i = index(ROW[path, k], " "); pid = substr(ROW[path, k], i + 7) + 0; size[pid] = substr(ROW[path, k], 1, i - 1) + 0
    if (size[pid] > 0) told = 1
    if (size[pid] > SOCKET_FDS_LARGE) fat = 1
  }
  for (pid in size) {
    if (told && size[pid] <= SOCKET_FDS_LARGE) {
      if (!size[pid]) continue
      split(substr(AFTER[pid], 1, 40), word)
      if (word[4] != pid) { left++; continue }
    }
    now = now " /proc/" pid "/fd"
  }
  ask("now" now); ask("unwalked " left + 0)
  if (fat || !told) ask("fat")
  for (i = 1; i <= SPACES; i++) {
    k = inuse
    path = net(i, "sockstat6"); if (ROW[path, 1] ~ /^TCP6: / && split(ROW[path, 1], word)) inuse += word[3]
    path = net(i, "sockstat")
    for (pid = 1; pid <= ROWS[path]; pid++) if (ROW[path, pid] ~ /^TCP: / && split(ROW[path, pid], word)) {
      inuse += word[3]; alloc = word[9]
    }
    if (inuse > k) ask("tcp " ID[i] " " PID[i])
    path = net(i, "snmp"); k = counter(path, "Tcp", "ActiveOpens") + counter(path, "Tcp", "PassiveOpens")
    if (ROWS[path]) ask("ended " ID[i] " " (k - counter(path, "Tcp", "CurrEstab")) " " \
      (counter(path, "Tcp", "EstabResets") + counter(path, "Tcp", "AttemptFails")))
  }
  ask("spare " (alloc > inuse ? alloc - inuse : 0))
}
