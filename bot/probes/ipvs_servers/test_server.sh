# Prints the test results of one real server and, if it is in the table, the verdict and its ipvsadm options.
# It runs in the server's namespace, after the functions of judge_use.
# shellcheck disable=SC2154 # a parameter of the visit: ipvs_removed_server

namespace=$1 kind=$2 service=$3 server=$4 scope=$5
target="$namespace $kind $service $server"
case $kind in
  -t) protocol=tcp ;;
  -u) protocol=udp ;;
  *) protocol=sctp ;;
esac

# measure_use sends nothing to an address outside the table. The gate has checked this one against its connect rules.
test_removed_server() {
  [ "${ipvs_removed_server:-}" = "$scope $(print_address "$server") ${server##*:} $protocol" ] || return 0
  test_server "$kind" "$server"
}

# Prints "hidden" if the VIP is only on lo and ARP or NDP for it is not answered, as on a standby that is also a real server.
print_vip_visibility() {
  vip=$(print_address "$service")
  [ "$(ip -o address show to "$vip" | cut -d ' ' -f 2 | sort -u)" = lo ] || return 0
  case $vip in *:*) ;; *) grep -qs '[1-8]' /proc/sys/net/ipv4/conf/*/arp_ignore || return 0 ;; esac
  echo " hidden"
}

# Prints the line of the saved table that adds the server, as " saved=FILE:LINE".
print_saved_rule() {
  [ "$scope" = host ] || return 0
  grep -sHn '^[[:space:]]*-a' /etc/ipvsadm.rules /etc/sysconfig/ipvsadm | awk -v rule=" $kind $service -r $server " '
    { $1 = $1 }
    index($0 " ", rule) && split($1, place, ":") {
      print " saved=" place[1] ":" place[2]
      exit
    }'
}

{
  test_removed_server
  measure_use "$kind" "$service" "$server"
} | awk -v kind="$kind" -v service="$service" -v server="$server" -v target="$target" "$REPORT_TESTS$JUDGE" | {
  read -r tests && echo "$tests$(print_vip_visibility)$(print_saved_rule)" &&
    read -r verdict &&
    options=$(sh -c "$READ_OPTIONS" sh "$kind" "$service" "$server") &&
    echo "$target $verdict $options"
}
