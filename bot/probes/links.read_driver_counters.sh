# Prints the driver counters of the selected NICs, and whether the firewall clamps the MSS.
#
# The Hyper-V driver stops and wakes its queues itself, so the kernel's watchdog does not notice a lost wake-up.

for name in $PLAN; do
  if [ "$name" = /rules ]; then
    ! grep -qs '^xt_TCPMSS [0-9]* [1-9]' /proc/modules || {
      echo "mss clamped"
      continue
    }
    has_nf_tables || {
      echo "mss free"
      continue
    }
    rules=$(for family in ip ip6; do
      find_savers $family
      ! command -v nft >/dev/null || case $family in ip) modern='nft list ruleset' ;; *) modern=: ;; esac
      [ -n "$modern" ] && $modern && { [ -z "$legacy" ] || $legacy; } || exit
    done) || continue
    case $rules in *" maxseg size set "* | *'"TCPMSS"'* | *" TCPMSS "*) echo "mss clamped" ;; *) echo "mss free" ;; esac
    continue
  fi
  command -v ethtool >/dev/null || continue
  directory=/sys/class/net/$name/statistics
  ethtool -S "$name" | {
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
