# Defines judge_use, which watches one IPVS real server and prints "VERDICT COUNT".

# Prints the outcome of one test connection, or of one UDP datagram with a newline.
# Arguments: ipvsadm's protocol option, address, port.
test_port() {
  # shellcheck disable=SC2016 # this is code for another program
  if [ "$3" = 0 ]; then
    return
  elif [ "$1" = -t ] && command -v bash >/dev/null; then
    result=$(timeout 2 bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$2" "$3" 2>&1)
  elif [ "$1" = -t ]; then
    result=$(timeout 2 nc -z -v -w 2 "$2" "$3" 2>&1 </dev/null)
  elif [ "$1" = -u ]; then
    result=$(timeout 2 bash -c 'exec 3<>"/dev/udp/$0/$1" && echo >&3 && read -r -n 1 _ <&3' "$2" "$3" 2>&1)
  else
    return
  fi
  case $?:$result in
    0:*) echo accepted ;;
    *refused*) echo refused ;;
    124:* | 137:* | 143:* | *timed\ out* | *No\ route*) echo silent ;;
  esac
}

# Prints what ipvs_use.judge.awk needs. Each line starts with its source.
# Arguments: those of judge_use.
measure_use() {
  address=${3%:*}
  address=${address#\[}
  address=${address%\]}
  before=$(ipvsadm -Ln "$1" "$2" --stats --exact) || return
  # Nothing is sent to an address that is not in the table.
  case $before in *"-> $3 "*) ;; *) return ;; esac
  printf '%s\n' "$before" | sed 's/^/before /'
  sleep "$WATCH_SECONDS" &
  echo "test $(test_port "$1" "$address" "${3##*:}")"
  wait
  ipvsadm -Ln "$1" "$2" --stats --exact | sed 's/^/after /'
  ip route get "$address" 2>/dev/null | grep -q ' via ' || ip neigh show to "$address" | sed 's/^/neighbor /'
  ipvsadm -Ln --timeout | sed 's/^/timeouts /'
  echo "expires $(cat /proc/sys/net/ipv4/vs/expire_nodest_conn)"
  { timeout "$MAX_LISTING_SECONDS" ipvsadm -Lnc && echo complete; } | sed 's/^/entry /'
  echo
  ipvsadm -Ln "$1" "$2" | sed 's/^/table /'
}

# Prints the verdict, or fails if the server could not be read.
# Arguments: ipvsadm's protocol option, service, real server.
judge_use() { measure_use "$@" | awk -v kind="$1" -v service="$2" -v server="$3" "$JUDGE"; }
