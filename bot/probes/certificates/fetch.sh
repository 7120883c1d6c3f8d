# Fetches the certificate of each selected listener, and stops at the first server that hangs.
#
# Skipping the CA certificates and the configuration makes openssl six times faster.

# shellcheck disable=SC2086 # split into words on purpose
command -v openssl >/dev/null && command -v timeout >/dev/null || {
  echo 'lacks openssl'
  exit 0
}
export OPENSSL_CONF=/dev/null SSL_CERT_FILE=/dev/null SSL_CERT_DIR=/dev/null

# Prints the first address of $device.
# Arguments: -4 or -6.
first_address() { ip -o "$1" addr show dev "$device" | awk '{ sub(/\/.*/, "", $4); print $4; exit }'; }
prepare_unprivileged
set -f
set -- $PLAN
while [ $# -ge 2 ]; do
  port=$1 endpoint=$2
  address=${endpoint%:*}
  address=${address#\[}
  device=
  case $address in
    *%*)
      device=${address#*%}
      device=${device%]}
      ;;
  esac
  address=${address%%[]%]*}
  address=${address#::ffff:}
  # ss prints "*" for a dual-stack socket and "[::]" for an IPv6-only one. Old versions print "::" for both.
  case $address%$device in
    '*%' | 0.0.0.0%) address=127.0.0.1 ;;
    ::%)
      address=::1
      grep -qs '^0*1 ' /proc/net/if_inet6 || address=127.0.0.1
      ;;
    '*%'* | 0.0.0.0%*) address=$(first_address -4) ;;
    ::%*) address=$(first_address -6) ;;
  esac
  case $address in fe80:*) address="[$address%$device]" ;; *:*) address="[$address]" ;; esac
  # openssl also prints whatever the server sends after the handshake.
  # shellcheck disable=SC2154 # set by prepare_unprivileged
  output=$({
    timeout 2 $unprivileged openssl s_client -connect "$address:$port"
    echo " $?"
  } </dev/null 2>/dev/null 3>&- 4>&- |
    head -c 65536)
  case $output in
    *'-----BEGIN CERTIFICATE-----'*)
      output=${output#*-----BEGIN CERTIFICATE-----}
      printf 'certificate %s' "$port"
      printf ' %s' ${output%%-----END*}
      echo
      ;;
    *)
      case $output in
        *' 124' | *' 137' | *' 143')
          echo "silent $port"
          exit 0
          ;;
        *) echo "none $port" ;; esac
      ;;
  esac
  shift 2
done
:
