# Prints the kernel's side of what Docker and Podman configure: bridges, NAT rules, and the listeners of containers.
# shellcheck disable=SC2154 # set by other parts of the program: ip, kinds, snap

docker_publishes= podman_publishes= pids= count=0

# Adds a container with a published port to $pids, and notes its engine.
add_container() {
  engine=$1 pid=$2
  case $pid in '' | *[!0-9]*) return ;; esac
  case $engine in docker) docker_publishes=yes ;; podman) podman_publishes=yes ;; esac
  [ $((count += 1)) -gt "$MAX_CONTAINERS" ] || pids="$pids $pid"
}
for_each_record contained add_container

# Prints the bridges and the host's IPv4 addresses.
print_bridges() {
  for directory in /sys/class/net/*/brif; do
    name=${directory%/brif}
    name=${name##*/}
    case $name in *[!A-Za-z0-9_.-]*) continue ;; esac
    read -r flags <"${directory%brif}flags" || continue
    members=veth
    for member in "$directory"/*; do
      case ${member##*/} in veth* | '*') ;; *) members=other ;; esac
    done
    echo "bridge $name $flags $members"
  done
  [ ! -e /sys/class/net/lo ] || echo bridges
  addresses=$($ip -o -4 address show) || exit
  printf '%s\n' "$addresses" | grep -E "$ADDRESS_ROWS"
}

# Prints the IPv4 rules that can translate a published port.
list_rules() {
  # shellcheck disable=SC2034 # read by other parts of the program: within, families
  families=ip within=
  find_rule_kinds || echo 'unread listing the legacy tables requires root'
  # Listing every table is slow, and needless if Docker is the only engine and its chain is found.
  rules=
  [ -n "$podman_publishes" ] || rules=$(dump_iptables_table ip nat | grep -vE '^:KUBE-| -[Aj] KUBE-')
  case $rules in *'-A DOCKER '*DNAT*) printf '%s\n' "$rules" ;; *) dump_rules ;; esac
}

# Prints the engines that may have been told not to write rules, in a place that `container_engine` does not read.
print_exemptions() {
  if [ -n "$docker_publishes" ]; then
    find_dockerd || dockerd=unknown
    options='ip[t]ables|config-file'
    [ -z "$snap" ] || options='ip[t]ables' # the snap always names its configuration file, which was read
    grep -qsE -e "--($options)" "/proc/$dockerd/cmdline"
    [ $? = 1 ] || echo 'exempt docker'
  fi
  [ -z "$podman_publishes" ] ||
    ! grep -rqsE '^ *firewall_driver *= *.none' /etc/containers/containers.conf /etc/containers/containers.conf.d ||
    echo 'exempt podman'
}

print_bridges
rules=
if [ -n "$docker_publishes$podman_publishes" ]; then
  rules=$(list_rules 2>/dev/null | select_rules "$(list_addresses "$addresses")" 1)
  print_exemptions 2>/dev/null
fi
# This comes last: a container that is still running now must have had its rules a moment ago.
[ -z "$pids" ] || awk -v pids="$pids" -v most="$MAX_LISTENERS" "$LIST_CONTAINER_LISTENERS"
printf 'rules\n%s\n' "$rules"
