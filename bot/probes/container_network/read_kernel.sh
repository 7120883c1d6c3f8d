# Prints the kernel's side of what Docker and Podman configure: bridges, NAT targets, and the listeners of containers.
# shellcheck disable=SC2154 # set by other parts of the program: ip, legacy, modern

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

# Prints the NAT rules, and "dnat unread" if some cannot be listed.
list_rules() {
  find_savers ip
  ! grep -qsx nat /proc/net/ip_tables_names || "${legacy:-false}" -t nat || echo 'dnat unread'
  has_nf_tables || return 0
  saved=
  [ -z "$modern" ] || saved=$("$modern" -t nat) || echo 'dnat unread'
  printf '%s\n' "$saved"
  # Listing every table is slow, and needless if Docker is the only engine and uses the other tool.
  case $podman_publishes:$saved in :*'-A DOCKER '*DNAT*) return ;; esac
  if command -v nft >/dev/null; then
    nft -t list ruleset || echo 'dnat unread'
  elif [ -z "$modern" ]; then
    echo 'dnat unread'
  fi
}

# Prints the engines that may have been told not to write rules, in a place that `container_engine` does not read.
print_exemptions() {
  if [ -n "$docker_publishes" ]; then
    read -r dockerd </run/docker.pid
    case $dockerd in '' | *[!0-9]*) dockerd=unknown ;; esac
    grep -qsE -e '--(ip[t]ables|config-file)' "/proc/$dockerd/cmdline"
    [ $? = 1 ] || echo 'exempt docker'
  fi
  [ -z "$podman_publishes" ] ||
    ! grep -rqsE '^ *firewall_driver *= *.none' /etc/containers/containers.conf /etc/containers/containers.conf.d ||
    echo 'exempt podman'
}

print_bridges
if [ -n "$docker_publishes$podman_publishes" ]; then
  list_rules | awk -v most="$MAX_TARGETS" "$PICK_TARGETS"
  print_exemptions 2>/dev/null
fi
# This comes last: a container that is still running now must have had its rules a moment ago.
[ -z "$pids" ] || awk -v pids="$pids" -v most="$MAX_LISTENERS" "$LIST_CONTAINER_LISTENERS"
