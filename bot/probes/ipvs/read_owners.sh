# Defines print_owners, which prints the programs that manage each IPVS table, and their configuration.
# shellcheck disable=SC2154 # set by other parts of the program: tables, process_parent

# Prints each line with its number. Its input is keepalived's configuration.
# Arguments: table, pid.
number_lines() {
  awk -v of="$1 $2" '
    sub(/^-- file [0-9]+ /, "") {
      print "file", of, $0
      line = 0
      next
    }
    { line++ }
    NF && ++printed > 20000 {
      print "line", of, line, "unresolved"
      exit
    }
    NF { print "line", of, line, $0 }'
}

# Prints keepalived as a table's owner, with its configuration.
# Only keepalived's parent process is read, and only if it has virtual servers: many run VRRP alone.
print_keepalived() {
  table=$1 keepalived_pid=$2
  read_process_ids "$keepalived_pid" && ! grep -sqx keepalived "/proc/$process_parent/comm" || return 0
  configuration=
  if may_read configuration; then
    configuration=$(print_running_configuration "$keepalived_pid")
    [ -n "$configuration" ] || echo 'not-read configuration private'
  fi
  printf '%s\n' "$configuration" | grep '^virtual_server' >/dev/null || {
    # A template may define virtual servers too.
    case $configuration in '' | *unresolved*) echo "unread $table keepalived" ;; esac
    return 0
  }
  echo "owner $table keepalived"
  printf '%s\n' "$configuration" | number_lines "$table" "$keepalived_pid"
}

# Prints kube-proxy as a table's owner, with the networks that it excludes.
print_kube_proxy() {
  table=$1 proxy_pid=$2
  echo "owner $table kube-proxy"
  may_read configuration || return 0
  run_as_process "$proxy_pid" "$READ_EXCLUDED" | grep -xE '[0-9a-fA-F.:]+/[0-9]+' | head -n 64 |
    while read -r network; do echo "excluded $table $network"; done
}

# Prints the programs that manage each of $tables.
# The limit applies to each table, so that a user's processes cannot keep another table's owner from being read.
print_owners() {
  candidates=$(printf '%s\n' /proc/[0-9]*/comm | xargs grep -sxHE 'keepalived|ldirectord|kube-router|kube-proxy')
  [ -n "$candidates" ] || return 0
  for table in $tables; do
    printf '%s\n' "$candidates" | {
      owners=0
      while [ $owners -lt 40 ] && IFS=: read -r file program; do
        pid=${file#/proc/}
        pid=${pid%/comm}
        may_manage_network "$pid" "$table" || continue
        owners=$((owners + 1))
        case $program in
          keepalived) print_keepalived "$table" "$pid" ;;
          kube-proxy) print_kube_proxy "$table" "$pid" ;;
          *) echo "owner $table $program" ;;
        esac
      done
    }
  done
}
