# Watches the connection attempts of the host's own namespace for $LISTENING_SECONDS.
# shellcheck disable=SC2034 # read by the shared functions

PLAN="$NETNS_SELF $$ +errors+rare"
listen_for_errors | {
  select_namespace "$NETNS_SELF" $$
  prepare_unprivileged
  states='state listening state syn-sent' count_held=0
  echo "in $NETNS_SELF"
  # A SYN that the host's own firewall drops is never seen as a packet. Its socket shows the failure only from the
  # first retransmission, after a second, until the client gives up.
  IFS=. read -r uptime _ </proc/uptime
  deadline=$((uptime + LISTENING_SECONDS))
  while [ "$uptime" -lt $deadline ]; do
    sleep 1
    IFS=. read -r uptime _ </proc/uptime
    case $(list_sockets) in
      *"group unanswered "*)
        rows=$(list_sockets holders | grep '^group ')
        printf '%s\n' "$rows"
        print_processes "$rows"
        sleep 1 # listing the holders reads the descriptors of every process
        ;;
    esac
  done
  cat
  list_sockets | grep '^listener '
  ip tcp_metrics show 2>/dev/null | sed -n 's/^\([0-9a-f.:]*\) age \([0-9]*\).*/succeeded \1 \2/p' | head -n 1000
}
