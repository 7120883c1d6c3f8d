# Prints keepalived's recent log from its console, the journal or syslog.

pids=$PLAN seen=
date '+now %s %z'
end() { # prints clock jumps and stalls that could explain an event, and exits
  case $seen in *"timer expired"* | *"Entering "*) ;; *) exit 0 ;; esac
  echo '-- others'
  if [ -d /run/systemd/journal ] && command -v journalctl >/dev/null; then
    journalctl -q --no-pager -o short-unix -n 4000 --since=-15min _COMM=chronyd + _TRANSPORT=kernel
  else
    for file in /var/log/messages /var/log/syslog; do [ ! -f "$file" ] || { tail -c 400000 "$file"; break; }; done
  fi | grep -E 'time jump|soft lockup|detected stall|clocksource .*unstable' | tail -n 50
  exit 0
}
# $1 is "ident" for a log shared with other programs. The first lines show how far back the log goes.
told() {
  awk -v own="$1" '
    NR < 3 { print "from " substr($0, 1, 48) }
    own == "ident" && !/[Kk]eepalived/ { next }
    /gratuitous ARP/ { next }
    /'"$EVENT_PATTERN"'/ { print substr($0, 1, 300) }' | tail -n 2000
}
console=
for pid in $pids; do
  shown=
  for fd in "/proc/$pid"/fd/*; do
    [ -f "$fd" ] && [ -s "$fd" ] || continue
    [ -z "$shown" ] || ! [ "$fd" -ef "$shown" ] || continue
    lines=$(tail -c 400000 "$fd" | told console)
    case $lines in *"STATE"*) ;; *) continue ;; esac
    shown=$fd console=yes seen=$seen$lines
    echo "-- $pid $(readlink "$fd")"
    printf '%s\n' "$lines"
  done
done
[ -z "$console" ] || end
if [ -d /run/systemd/journal ] && command -v journalctl >/dev/null; then
  journal='journalctl -q --no-pager -o short-unix -n'
  lines=$($journal 4000 --since=-15min _COMM=keepalived + _COMM=keepalived_vrrp | told journal)
  # any user can read their own journal, so an entry of pid 1 proves access to the system journal
  if [ -n "$lines" ] || [ -n "$($journal 1 _PID=1)" ]; then
    echo "-- 0 journal"
    printf '%s\n' "$lines"
    seen=$lines
    end
  fi
fi
for file in /var/log/keepalived.log /var/log/messages /var/log/syslog /var/log/daemon.log; do
  [ -f "$file" ] || continue
  lines=$({ [ ! -f "$file.1" ] || tail -c 200000 "$file.1"; tail -c 400000 "$file"; } | told ident)
  case $lines in *eepalived*STATE*) echo "-- 0 $file"; printf '%s\n' "$lines"; seen=$lines; end ;; esac
done
:
