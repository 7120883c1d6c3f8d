# Finds the servers whose configuration is worth reading.

# Prints the pids that own the listeners with waiting or dropped connections.
# Arguments: rows of ss.
list_busy_servers() {
  printf '%s\n' "$1" | awk "$READ_RECORDS"'
    BEGIN { index_records("owner", owner) }
    /^[0-9]|^LISTEN/ { load = $1 == "LISTEN" ? $2 : $1 }
    match($0, / ino:[0-9]+/) { pid = owner[substr($0, RSTART + 5, RLENGTH - 5)] }
    sub(/.*skmem:\([^)]*,d/, "") { load += $0 }
    pid && load {
      busy[pid] += load
      pid = load = 0
    }
    END {
      for (pid in busy) printf "%.0f %s\n", busy[pid], pid
    }' | sort -rn |
    awk -v most="$MAX_SERVERS" 'NR <= most { print $2 }'
}
