# Counts the connections that wait at each unix listener until the next sample is due, then reads their limits.

# Prints "NAMESPACE PID INODE LOOKS LOWEST PEAK PATH" for each listener at which a connection waited.
watch_queues() {
  PLAN=$PLAN awk '
    function centiseconds(   line) { getline line <"/proc/uptime"; close("/proc/uptime"); return line * 100 }
    function look(i,   path, line, word, name, waiting, key) {
      path = "/proc/" pid[i] "/net/unix"; looks[i]++
      while ((getline line <path) > 0) {
        if (line !~ / 00010000 | 02 +0 / || split(line, word) < 8) continue
        name = line; sub(/^[^ ]+ +[^ ]+ +[^ ]+ +[^ ]+ +[^ ]+ +[^ ]+ +[^ ]+ /, "", name)
        if (word[4] == "00010000") inode[i, name] = word[7]
        # A connection that was not accepted yet has the path of its listener, and no inode.
        else if (word[6] == "02" && word[7] == 0) waiting[i, name]++
      }
      close(path)
      for (key in waiting) {
        if (!seen[key]++ || waiting[key] < lowest[key]) lowest[key] = waiting[key]
        if (waiting[key] > peak[key]) peak[key] = waiting[key]
        if (waiting[key] > 3) busy = 1
      }
    }
    BEGIN {
      count = split(ENVIRON["PLAN"], plan) / 3
      for (i = 1; i <= count; i++) { how[i] = plan[3 * i - 2]; id[i] = plan[3 * i - 1]; pid[i] = plan[3 * i]; look(i) }
      while (centiseconds() + 10 < ENVIRON["NEXT_SAMPLE"] + 0 && !system(busy ? "exec sleep 0.03" : "exec sleep 0.1"))
        for (i = 1; i <= count; i++) if (how[i] == "unix-watch") look(i)
      for (key in peak) if (key in inode) {
        i = key + 0
        print id[i], pid[i], inode[key], looks[i], (seen[key] < looks[i] ? 0 : lowest[key]), peak[key], \
          substr(key, index(key, SUBSEP) + 1)
      }
    }'
}

read_limit() { # namespace, pid, inode
  enter="nsenter -t $2 -n"; [ "$1" != "$NETNS_SELF" ] || enter=
  $enter ss -xln 2>/dev/null | awk -v inode="$3" '$2 == "LISTEN" && NF > 6 && $(NF - 2) == inode { print $4; exit }'
}

# Prints "INODE PID" with the lowest pid that holds each socket. systemd counts only if nothing else holds it.
find_owners() { # inodes
  list_descriptors /proc/[0-9]*/fd | awk -v inodes="$*" '
    BEGIN { for (n = split(inodes, word); n; n--) wanted["socket:[" word[n] "]"] = word[n] }
    $3 in wanted { inode = wanted[$3]; if (owner[inode] <= 1 || ($1 > 1 && $1 < owner[inode])) owner[inode] = $1 + 0 }
    END { for (inode in owner) print inode, owner[inode] }'
}

queues=$(watch_queues) || exit
crowded=$(printf '%s\n' "$CARRY" | while read -r word inode; do [ "$word" != unix-crowded ] || echo "$inode"; done)
while read -r id pid inode looks lowest peak path; do
  # Reading a limit loads unix_diag, so it is skipped for a connection that is only queued briefly.
  [ "${peak:-0}" -ge "$MIN_WAITING" ] || continue
  limit=$(read_limit "$id" "$pid" "$inode")
  printf 'queue %s %s %s %s %s %s %s\n' "$id" "$inode" "${limit:-0}" "$looks" "$lowest" "$peak" "$path"
  [ $((2 * peak)) -ge "${limit:-0}" ] || continue
  crowded="$crowded $inode"
  echo "unix-crowded $inode" >&4
done <<END
$queues
END
[ "$SAMPLE" = "$LAST_SAMPLE" ] && [ -n "$crowded" ] || exit 0
# shellcheck disable=SC2086 # a list of numbers
find_owners $crowded | head -n "$MAX_OWNERS" | while read -r inode owner; do
  printf 'owner %s %s %s\n' "$inode" "$owner" "$(tr '\n' ' ' <"/proc/$owner/comm")"
  (print_server_config "$owner")
done
