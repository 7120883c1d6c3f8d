# Prints how the flow's namespace looks up the name in $flow_to: its settings, and the response of each DNS server.
#
# With a source address, this host is the DNS server that the source uses, and only its upstream servers are asked.
# shellcheck disable=SC2154 # set by other parts of the program: flow_to, flow_source, flow_pid, contents
# shellcheck disable=SC2086 # addresses and names have been checked, and are split into words on purpose

# The name becomes part of a printf format, and an address with a zone would bring a "%" into it.
case $flow_to in
  *[!A-Za-z0-9_.-]*)
    echo 'the destination is not a DNS name' >&2
    exit 1
    ;;
esac
[ ${#flow_to} -le 254 ] || {
  echo 'the destination is too long for a DNS name' >&2
  exit 1
}

servers= names=$flow_to
if [ -z "$flow_source" ]; then
  read_flow_file /etc/hosts "$MAX_HOSTS_BYTES" || exit
  print_line "$contents" | awk -v name="$flow_to" -v most="$MAX_HOSTS_BYTES" "$PICK_HOSTS" | sed 's/^/hosts /'
  read_flow_file /etc/resolv.conf "$MAX_CONF_BYTES" || exit
  settings=$(print_line "$contents" | awk "$PICK_RESOLV_CONF")
  print_line "$settings" | sed -n 's/^./resolver &/p'
  servers=$(print_line "$settings" | awk '
    $1 == "nameserver" && $2 ~ /^[0-9.]+$|:/ && n++ < 3 && !seen[$2]++ { print $2 }
    END {
      if (!n) print "127.0.0.1"
    }')
  names=$(print_line "$settings" | awk -v name="$flow_to" '
    $1 == "search" || $1 == "domain" { count = split($0, word) }
    END {
      print name
      if (name !~ /[.]$/) {
        for (i = 2; i <= count && i <= 7; i++) {
          if (word[i] != "." && length(word[i]) < 254) print name "." word[i]
        }
      }
    }')
fi
if [ "$flow_pid" = 0 ] && [ -d /run/systemd/system ]; then
  case $servers,$(readlink /etc/resolv.conf) in
    127.0.0.53,* | 127.0.0.1,*/run/systemd/resolve/*) print_line "resolved $(systemctl is-active systemd-resolved)" ;;
  esac 2>/dev/null
fi
upstreams=
case $flow_pid,${flow_source:+server},$servers in
  0,server,* | 0,,127.* | 0,,::1*)
    ! may_read configuration >/dev/null || upstreams=$(list_upstreams | sed 's/^behind=//')
    ;;
esac
# Docker's embedded DNS server forwards to these from the container's namespace. Those that it writes as `host(ADDRESS)`
# are asked from the host's, where a container must not choose the address.
[ "$flow_pid" = 0 ] || [ "$servers" != 127.0.0.11 ] ||
  upstreams=$(print_line "$contents" | sed -n 's/^# ExtServers: \[\(.*\)\]$/\1/p' | tr ' ' '\n' |
    grep -E '^([0-9]+[.][0-9.]+|[0-9A-Fa-f]*:[0-9A-Fa-f:.]+)$' | head -n 3)
for server in $upstreams; do print_line "upstream $server"; done
print_line "asked $flow_to"

responses=
if command -v bash >/dev/null && command -v od >/dev/null && command -v timeout >/dev/null; then
  unprivileged=
  [ "$flow_pid" = 0 ] || prepare_unprivileged # a container chooses its DNS servers
  responses=$(
    for server in $(printf '%s\n' $servers $upstreams | sort -u); do
      print_line "$(in_namespace $unprivileged bash --norc -c "$BASH_CLIENT" bash "$server" $names)" &
    done
    wait
  )
  print_line "$responses"
fi
# The C library would wait five seconds or more for a silent server.
case $flow_source,$responses in ,*' silent'*) ;; ,*) resolve "$flow_to" ;; esac
