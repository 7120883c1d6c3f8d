# Prints BIRD's sessions, its own route to an address, and the neighbors to which it announces that route.

socket=$1 address=$2
exec 3>&1

# Prints BIRD's response. A failure is reported on descriptor 3, because an empty answer would look like a missing
# route.
# Arguments: words of the command.
query() {
  answer=$(timeout "$QUERY_SECONDS" birdc -r -s "$socket" "$@") ||
    case $answer in
      *"Network not "*) ;;
      *)
        echo "failed bird" >&3
        return 1
        ;;
    esac
  printf '%s\n' "$answer"
}

# Prints the first prefix in its input. A default route does not count.
print_prefix() { sed -n 's/^\([0-9a-f.:]*\/[1-9][0-9]*\) .*/\1/p' | head -n 1; }

protocols=$(query show protocols all) || exit
echo "running bird"
printf '%s\n' "$protocols" | awk '$2 == "Device" && $4 == "up" { found = 1 }
END {
  if (!found) print "no-device bird"
}'
query show status | sed -n 's/^Router ID is /router-id /p'
sessions=$(printf '%s\n' "$protocols" | awk '
  # Prints the session that has been read, and resets its fields.
  function print_session() {
    if (neighbor != "") print name, neighbor, state, local_as, peer_as, error
    neighbor = error = ""
    local_as = peer_as = 0
  }
  /^[^ ]/ {
    print_session()
    name = $1
  }
  /^ +BGP state:/ { state = $3 }
  /^ +Neighbor (address|range):/ { neighbor = $3 }
  /^ +Neighbor AS:/ { peer_as = $3 }
  /^ +Local AS:/ { local_as = $3 }
  /^ +Last error:/ {
    error = $0
    sub(/^[^:]*: +/, "", error)
  }
  END { print_session() }' | head -n "$MAX_SESSIONS")
printf '%s\n' "$sessions" | while read -r name neighbor state local_as peer_as error; do
  case $name in '' | *[!A-Za-z0-9_]*) continue ;; esac
  [ "$state$error" != Down ] || state=Disabled
  echo "session bird BGP $neighbor $state $error"
  echo "as $neighbor $local_as $peer_as"
  [ "$state" != Established ] || [ -z "$(query show route for "$address" export "$name" | print_prefix)" ] ||
    echo "announced $neighbor"
done

for name in $(printf '%s\n' "$protocols" | awk '$2 == "OSPF" && $4 == "up" && $1 ~ /^[A-Za-z0-9_]+$/ { print $1 }'); do
  query show ospf neighbors "$name" | awk '
    $1 ~ /^[0-9.]+$/ {
      found = 1
      sub(/\/.*/, "", $3)
      print "session bird OSPF", $NF, $3
    }
    END {
      if (!found) print "session bird OSPF - Alone"
    }' | head -n "$MAX_SESSIONS"
  query show ospf interface "$name" | awk '
    /^[^ \t]/ { name = $1 == "Interface" ? $2 : "" }
    $1 == "Type:" { type = $2 == "ptp" ? "ptp" : "shared" }
    $1 == "Area:" { area = $2 }
    $1 == "State:" { mode = /stub/ ? "passive" : "active" }
    $1 == "Hello" { hello = $3 }
    $1 == "Dead" && name != "" { print "ospf bird", name, area, hello, $3, mode, type }' | head -n "$MAX_SESSIONS"
done
query show route for "$address" | print_prefix | sed 's/^/known bird /'
