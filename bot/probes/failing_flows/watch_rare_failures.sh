# Watches the connection attempts of the host's own namespace for $LISTENING_SECONDS.
# shellcheck disable=SC2034 # read by the shared functions

PLAN="$NETNS_SELF $$ +errors+rare"
listen_for_errors | {
  select_namespace "$NETNS_SELF" $$
  prepare_unprivileged
  states='state listening state syn-sent' count_held=0
  echo "in $NETNS_SELF"
  # A SYN that the host's own firewall drops is never seen as a packet.
  for _ in 1 2 3 4 5 6; do
    sleep $((LISTENING_SECONDS / 6))
    case $(list_sockets) in
      *"group unanswered "*)
        rows=$(list_sockets holders | grep '^group ')
        printf '%s\n' "$rows"
        print_processes "$rows"
        ;;
    esac
  done
  cat
  list_sockets | grep '^listener '
  ip tcp_metrics show 2>/dev/null | sed -n 's/^\([0-9a-f.:]*\) age \([0-9]*\).*/succeeded \1 \2/p' | head -n 1000
}
