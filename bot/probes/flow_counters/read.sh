# Prints the counters of the given interfaces and of TCP, and the send queues of the flow's connections on a server.
# shellcheck disable=SC2154 # set by other parts of the program: flow_*

[ -n "${counted_links:-}" ] || {
  echo unasked
  exit 0
}
# Run by its path, because the shell of busybox may prefer its own tc, which prints no statistics.
for tc in /usr/sbin/tc /sbin/tc /usr/bin/tc /bin/tc; do [ ! -x "$tc" ] || break; done
[ ! "$tc" -ef /bin/busybox ] || tc=
[ -x "$tc" ] || echo 'no tc'
in_namespace grep '^Tcp:' /proc/net/snmp
set -f
for link in $counted_links; do
  row=$(in_namespace cat /proc/net/dev | tr ':' ' ' | while read -r name counters; do
    [ "$name" != "$link" ] || print_line "link $name $counters"
  done)
  [ -n "$row" ] || continue # for a missing interface, the kernel would load a module of that name
  print_line "$row"
  # Only entries in use count: a packet for a stale one changes its state.
  neighbors=$(in_namespace ip -o neigh show dev "$link") && expect_rows ip "$neighbors" '[0-9a-f]*[.:]*' &&
    print_line "$neighbors" | grep -vE ' STALE *$' | sed -n 's/.* lladdr \([0-9a-f:]*\) .*/neighbor \1/p' | sort -u | head -n 2
  [ ! -x "$tc" ] || for kind in qdisc class; do
    queues=$(in_namespace "$tc" -s "$kind" show dev "$link") && expect_rows tc "$queues" "*$kind *" &&
      print_line "$queues" | grep -E '^(qdisc|class| Sent) ' | head -n "$MAX_LINES"
  done
done
case $flow_source in *:*) client=[$flow_source] ;; *) client=$flow_source ;; esac
# A connection in a later state has delivered everything, and says nothing about the application.
[ -z "$client" ] || in_namespace ss -tn state established state fin-wait-1 sport = ":$flow_port" dst "$client" 2>/dev/null |
  sed -n 's/^[A-Z0-9-]*  *[0-9][0-9]*  *\([0-9][0-9]*\) .*:\([0-9][0-9]*\) *$/socket \2 \1/p' | head -n "$MAX_LINES"
:
