# On the client, compares the destination with what its name resolves to today, and IPv6 with IPv4.
# shellcheck disable=SC2154 # set by other parts of the program: flow_source, flow_protocol, flow_port, flow_pid, flow_to, destination, unprivileged

# Prints "name ORIGIN NAME ADDRESS…".
# Arguments: where the name was found, the name, options for getent.
print_addresses() {
  origin=$1 name=$2
  shift 2
  # shellcheck disable=SC2016 # this is code for another program
  echo "$name" | run_as_nobody 'read -r name; timeout 1 getent "$@" ahosts "$name"' "$@" |
    row="name $origin $name" awk '
      BEGIN { row = ENVIRON["row"] }
      $1 ~ /^[0-9a-f.:]+$/ && !seen[$1]++ && address_count++ < 8 { row = row " " $1 }
      END { print row }'
}

# Prints a process's arguments, environment and public configuration.
# Arguments: pid, program.
read_settings() {
  case $flow_port in
    80) scheme=http ;;
    443) scheme=https ;;
    *) scheme=none ;;
  esac
  # A process can block these reads by keeping its memory map locked.
  {
    timeout 2 cat "/proc/$1/cmdline" "/proc/$1/environ" 4>&- | tr '\0' '\n'
    # A process chooses its own name, so only files that every user can read are searched.
    # shellcheck disable=SC2016 # this is code for another program
    printf '%s\n' "$2" |
      run_as_nobody 'read -r program; find -H "/etc/$program" -type f -exec grep -hsIv "^[[:space:]]*#" {} +' |
      sed -E "s#$scheme://([A-Za-z0-9.-]+)([/; ]|\$)#\\1:$flow_port #"
  } | head -c 1000000
}

# Prints the current addresses of the names by which the client may know the destination.
compare_names() {
  name=$(awk -v to="$flow_to" '$1 == to && $1 !~ /^(127[.]|::1$)/ && $2 ~ /^[A-Za-z0-9][A-Za-z0-9.-]*$/ && !n++ { print $2 }' /etc/hosts)
  [ -z "$name" ] || {
    may_read files && print_addresses /etc/hosts "$name" -s dns
    return
  }
  # shellcheck disable=SC2086 # split into words on purpose
  connecting=$($unprivileged ss -tne state syn-sent "dst $destination:$flow_port")
  case $connecting in *' ino:'*) ;; *) return 0 ;; esac
  pid=$(printf '%s\n' "$connecting" | add_holders |
    awk "$REMOVE_NAMES"'match($0, / owner:[0-9]+/) {
      print substr($0, RSTART + 7, RLENGTH - 7)
      exit
    }')
  [ -n "$pid" ] && read -r program <"/proc/$pid/comm" || return 0
  case $program in '' | *[!A-Za-z0-9_-]*) return 0 ;; esac
  may_read configuration || return 0
  settings=$(read_settings "$pid" "$program")
  case $settings in *"$flow_to"*) return 0 ;; esac
  # shellcheck disable=SC2046 # split into words on purpose
  set -- $(printf '%s\n' "$settings" | grep -oE "[A-Za-z0-9.-]+:$flow_port([^A-Za-z0-9@]|\$)" |
    sed -n 's/^\([A-Za-z][^:]*\):.*/\1/p' | sort -u | head -n 4)
  [ $# -gt 3 ] || for name; do print_addresses "$program" "$name"; done
}
if [ -z "$flow_source" ] && [ "$flow_protocol" = tcp ] && [ "$flow_port" != 0 ]; then
  # a container has its own resolver and its own /etc
  [ "$flow_pid" != 0 ] || compare_names
  case $flow_to in
    *:*)
      in_namespace ss -tn state established state time-wait "dport = :$flow_port" | awk '
      NR > 1 && $5 !~ /^\[?(::ffff:)?127[.]|^\[::1\]/ { by_family[$5 ~ /[.]/]++ }  END { printf "working %d %d\n", by_family[1], by_family[0] }'
      ;;
  esac
fi
:
