# Queries the selected DNS servers with bash, or else with nslookup.
#
# `nd` (6e 64) is the id of the query. A socket may report a refusal only at the next try, which is soon enough.
# shellcheck disable=SC2086 # split into words on purpose

servers=$PLAN
case $servers in
  *[[:space:]]stub*)
    servers=${servers%stub*}
    ! may_read configuration || servers=$servers$(list_upstreams)
    ;;
esac
case $servers in
  look*)
    conf=/etc/resolv.conf
    [ -e $conf ] || [ -L $conf ] || {
      echo 'conf absent'
      exit 0
    }
    [ ! -d $conf ] || {
      echo "$conf: is a directory" >&2
      exit 1
    }
    [ ! -e $conf ] || true <$conf || exit 1
    printf 'conf\n---\n'
    [ ! -e $conf ] || grep -qiE '^[#;].*(generated|created) by' $conf || exit 0
    servers=127.0.0.1
    ;;
esac
if command -v bash >/dev/null && command -v od >/dev/null && command -v timeout >/dev/null; then
  bash -c "$BASH_CLIENT" bash $servers
elif command -v nslookup >/dev/null; then
  read -r random_label </proc/sys/kernel/random/uuid
  random_label=netdiag-${random_label%%-*}
  search_domain=
  case $servers in
    *own=*)
      search_domain=${servers##*own=}
      search_domain=${search_domain%%[!A-Za-z0-9_.-]*}
      ;;
  esac
  # Prints the flags byte with the RCODE in hex, or nothing without a response.
  # Arguments: output of nslookup.
  parse_rcode() {
    case $1 in
      *'timed out'* | *'no servers could'* | *[Rr]efused* | *nreachable* | '') ;;
      *SERVFAIL*) echo 82 ;;
      *REFUSED*) echo 85 ;;
      *NXDOMAIN* | *"can't "*) echo 83 ;;
      *) echo 80 ;;
    esac
  }
  # Prints "LABEL SERVER FLAGS" if the server responds.
  query_name() {
    label=$1 address=$2 name=$3 options=$4
    code=$(parse_rcode "$(timeout 2 nslookup $options "$name" "$address" 2>&1)")
    [ -z "$code" ] || echo "$label $address $code"
  }
  # Sets $response to the output of nslookup, and $elapsed to its run time in milliseconds.
  # Arguments: those of nslookup.
  time_nslookup() {
    read -r up rest </proc/uptime
    began=$((${up%.*} * 100 + 1${up#*.} - 100))
    response=$(timeout 3 nslookup "$@" 2>&1)
    read -r up rest </proc/uptime
    elapsed=$(((${up%.*} * 100 + 1${up#*.} - 100 - began) * 10))
  }
  # Lowers $elapsed by the time that nslookup needs without a query, which can be a second on a busy host.
  subtract_start_up() {
    total=$elapsed
    time_nslookup -version
    elapsed=$((total > elapsed ? total - elapsed : 0))
  }
  for server in $servers; do
    case $server in own=*) continue ;; esac
    {
      time_nslookup "$random_label.example.com" "${server#behind=}"
      code=$(parse_rcode "$response")
      [ -z "$code" ] || [ "$elapsed" -lt 100 ] || subtract_start_up
      case $server,$code,$response in
        behind=*,,*nreachable*) echo "behind ${server#*=} unreachable" ;;
        behind=*,,*) echo "behind ${server#*=} silent" ;;
        behind=*) echo "behind ${server#*=} answered" ;;
        *,,*[Rr]efused*) echo "asked $server refused" ;;
        *,,*nreachable*) echo "asked $server unreachable" ;;
        *,,*) echo "asked $server silent" ;;
        *) echo "asked $server answered $elapsed 1 $code" ;;
      esac
      case $server,$code in
        behind=*) ;;
        *, | *,82 | *,85)
          query_name cached "$server" . -type=ns
          [ -z "$search_domain" ] || query_name own "$server" "$random_label.$search_domain"
          ;;
      esac
    } &
  done
  wait
else
  echo 'no tool'
fi
:
