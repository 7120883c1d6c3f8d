# Checks that a command affects only the target that the limits were asked about. The checks look at the command's
# words, so they also apply to the commands of the previous release.

# on_host PID: succeed unless the process is in a container. A service with private mounts still has the host's root
# directory, and one in a chroot still has the host's mounts.
on_host() {
  [ "/proc/$1/ns/net" -ef /proc/self/ns/net ] && [ "/proc/$1/ns/pid" -ef /proc/self/ns/pid ] &&
    { [ "/proc/$1/ns/mnt" -ef /proc/self/ns/mnt ] || [ "/proc/$1/root" -ef / ]; }
}

# named_anywhere PID NAME: the pid may have been reused since the request was checked, by a thread too.
named_anywhere() {
  [ "$(
    cat "/proc/$1/comm" 2>/dev/null
    echo .
  )" = "$2$NL." ] || return 1
  while read -r field value; do
    [ "$field" != Tgid: ] || {
      [ "$value" = "$1" ]
      return
    }
  done <"/proc/$1/status"
  return 1
}

# Like named_anywhere, but fails for a process in a container.
# Arguments: pid, name.
named() { named_anywhere "$@" && on_host "$1"; }

# is_permitted ARGV...: when `ip` deletes something, an omitted selector matches anything, while the limits take it for
# an absent one. So what the kernel would delete must be exactly what the command says.
is_permitted() {
  enter=
  [ "$1" != nsenter ] || {
    enter="nsenter $2"
    shift 2
  }
  case $* in
    'ip '*' rule delete priority '*) is_exact=deletes_exact_rule list="$2 rule show" ;;
    'ip '*' route delete '*' table '*' metric '*)
      route_family=$2 route_destination=$6 route_table=$8
      is_exact=deletes_exact_route list="$route_family -o -d route show table $route_table exact $route_destination"
      ;;
    *) return 0 ;;
  esac
  case $* in
    *' table 0'* | *' lookup 0'* | *' table unspec '* | *' lookup unspec'* | *' table all '*)
      echo 'the gate needs the name or number of one table'
      return 1
      ;;
  esac
  # shellcheck disable=SC2086 # split into words on purpose
  listed=$(timeout -s KILL "$LOOK" $enter ip $list) || return
  printf '%s\n' "$listed" | "$is_exact" "$@" && return
  object_kind=$3
  echo "the gate found no $object_kind with exactly these selectors, or another one that they also match"
  return 1
}

# word_after KEYWORD TEXT: set $found to the word that follows the keyword, or to nothing.
word_after() {
  case " $2 " in
    *" $1 "*)
      found=" $2 "
      found=${found#*" $1 "}
      found=${found%% *}
      ;;
    *) found= ;; esac
}

# has_words TEXT WORD...: a word also matches with a mask after it, as an fwmark does in the kernel.
has_words() {
  text=" $1 "
  shift
  for word in "$@"; do
    case $text in *" $word"[\ /]*) ;; *) return 1 ;; esac
  done
}

# deletes_exact_rule ip FAMILY rule delete priority PRIORITY from SOURCE WORD...: reads the rules, in the kernel's
# order.
deletes_exact_rule() {
  priority=$6 source=${8#all}
  shift 6
  requested=$*
  shift 2
  word_after lookup "$requested"
  table=$found others=
  while read -r number rule; do
    [ "$number" = "$priority:" ] || continue
    case $rule in *' [detached]'*) rule=$(printf '%s\n' "$rule" | sed 's/ \[detached\]//g') ;; esac
    [ "$rule" != "$requested" ] || return 0
    # `ip` lists a table by its name, even if it was given by its number.
    word_after lookup "$rule"
    [ "${rule%%" lookup $found"*} ${rule#*" lookup $found"}" != "${requested%%" lookup $table"*} ${requested#*" lookup $table"}" ] ||
      continue
    ! has_words "$rule" ${source:+"$source"} "$@" || return 1
    others=yes
  done
  [ -z "$others" ]
}

# deletes_exact_route ip FAMILY route delete TYPE TO table TABLE metric METRIC WORD...: reads the routes to TO.
deletes_exact_route() {
  family=$2 type=$5 metric=${10} exists=
  shift 10
  word_after via "$*"
  via=$found
  word_after dev "$*"
  dev=$found
  while read -r listed_type route; do
    # The command cannot match a route for one type of service, or for one source.
    case " $route " in *' tos '* | *' from '*) continue ;; esac
    word_after via "$route"
    listed_via=$found
    word_after dev "$route"
    listed_dev=$found
    word_after metric "$route"
    listed_metric=${found:-0}
    [ "$listed_type" = unicast ] || listed_dev=
    case " $route " in *nexthop* | *' nhid '*) listed_via=several ;; esac
    if [ "$listed_type/$listed_via/$listed_dev/$listed_metric" = "$type/$via/$dev/$metric" ]; then
      exists=yes
      ! has_options "$route" "$*" || return 0
    # The kernel takes metric 0 for any metric, and ignores the type of an IPv6 route.
    elif [ "$metric" = 0 ] || [ "$metric" = "$listed_metric" ]; then
      [ "$family" = -6 ] || [ "$listed_type" = "$type" ] || continue
      ! has_words "$route" ${via:+"$via"} ${dev:+"$dev"} || return 1
    fi
  done
  [ -n "$exists" ]
}

# has_options ROUTE ASKED: succeed if the kernel is certain to stop at this route, so that later ones do not matter.
has_options() {
  for option in src mtu proto scope; do
    word_after "$option" "$2"
    [ -z "$found" ] || has_words "$1" "$option $found" || return 1
  done
}
