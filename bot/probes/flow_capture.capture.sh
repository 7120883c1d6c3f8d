
[ -n "${capture_pids:-}" ] || { echo unasked; exit 0; }
command -v python3 >/dev/null || { echo 'no tool'; exit 0; }
[ -e /proc/net/packet ] || { echo 'no sockets'; exit 0; }
attempt() {@SCRIPT@}
capture=@CAPTURE@
for pid in $capture_pids; do
  enter=; [ "$pid" = 0 ] || enter="nsenter -t $pid -n"
  $enter python3 -I -S -c "$capture" "$pid" @SECONDS@ @QUIET@ @MOST@ "$capture_filter" "$capture_rare" &
done
[ "${flow_attempts:-0}" = 0 ] || { sleep @LEAD@; ( attempt ) >/dev/null; }
wait
echo "clock $(date +%s)"
