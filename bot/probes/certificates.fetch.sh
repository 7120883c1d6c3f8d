# Fetches the certificate of each selected listener.
#
# Without CA certificates and a configuration to load, openssl takes a sixth of the time. The script stops at the first
# server that hangs.

# shellcheck disable=SC2086 # split into words on purpose
command -v openssl >/dev/null && command -v timeout >/dev/null || { echo 'lacks openssl'; exit 0; }
export OPENSSL_CONF=/dev/null SSL_CERT_FILE=/dev/null SSL_CERT_DIR=/dev/null
set -f; set -- $PLAN
while [ $# -ge 2 ]; do
  at=${2%:*}
  case $at in
    '*' | 0.0.0.0 | '[::]' | ::) at=127.0.0.1 ;;
    *%*) at=${at%%\%*} ;; # strip the interface suffix
  esac
  said=$(timeout 2 openssl s_client -connect "$at:$1" </dev/null 2>/dev/null)
  status=$?
  # shellcheck disable=SC2086 # split into words on purpose
  case $said in
    *'-----BEGIN CERTIFICATE-----'*)
      said=${said#*-----BEGIN CERTIFICATE-----}
      printf 'certificate %s' "$1"; printf ' %s' ${said%%-----END*}; echo ;;
    *) case $status in 124 | 137 | 143) echo "silent $1"; exit 0 ;; *) echo "none $1" ;; esac ;;
  esac
  shift 2
done
:
