# Prints the driver counters of the selected NICs, and then the firewall rules if any of them sets the MSS.
#
# The Hyper-V driver stops and wakes its queues itself, so the kernel's watchdog does not notice a lost wake-up.

# Prints "rules", and the rules unless none of them sets the MSS.
print_mss_rules() {
  echo rules
  # shellcheck disable=SC2034 # read by other parts of the program: within, families
  families= within=
  find_rule_kinds || echo 'unread listing the legacy tables requires root'
  rules=$(dump_rules)
  case $rules in
    *TCPMSS* | *maxseg*) printf '%s\n' "$rules" | select_rules '' 1 ;;
    *) printf '%s\n' "$rules" | grep -E '^(unread|failed) ' ;;
  esac
}
for name in $PLAN; do
  if [ "$name" = /rules ]; then # always the last word
    print_mss_rules
    continue
  fi
  command -v ethtool >/dev/null || continue
  directory=/sys/class/net/$name/statistics
  ethtool -S "$name" 2>/dev/null | {
    buffer_drops=
    while read -r key value; do
      case $key in
        stop_queue: | wake_queue: | tx_no_space: | tx_busy: | vf_tx_dropped: | tx_queue_*_packets: | *_allowance_*:)
          printf '%s/%s%s\n' "$directory" "$key" "$value"
          ;;
        rx_no_buffers_posted\[* | rx_queue_drop_cnt\[*) buffer_drops=$((${buffer_drops:-0} + value)) ;;
        pkts) case $value in "rx OOB: "*) buffer_drops=$((${buffer_drops:-0} + ${value##* })) ;; esac ;;
      esac
    done
    [ -z "$buffer_drops" ] || printf '%s/rx_out_of_buffers:%s\n' "$directory" "$buffer_drops"
  }
done
:
