# shellcheck shell=bash
# Asks one DNS server for the A and AAAA records of some names, and prints its responses in hexadecimal.
#
# The arguments are the server and the names. dd pads each datagram to 512 bytes, so that each one starts at a known offset.
# shellcheck disable=SC2059 # the packet is a printf format

server=$1
shift

# Sends a query on descriptor 5. Prints the error if that fails.
# Arguments: name, type in octal.
send() {
  packet='nd\1\0\0\1\0\0\0\0\0\0'
  rest=${1%.}.
  while [ -n "$rest" ]; do
    part=${rest%%.*}
    rest=${rest#*.}
    printf -v size '\\x%02x' "${#part}"
    packet=$packet$size$part
  done
  # bash would end the datagram at a line break, which is also the length byte of a label with ten characters
  printf "$packet\\0\\0\\$2\\0\\1" | { dd ibs=512 obs=512 >&5; } 2>&1
}
open_socket "$server" || {
  echo "server $server unreachable"
  exit 0
}

# Prints them without trailing zeros. Fails if some are missing after a second.
# Arguments: number of responses.
receive() {
  timeout 1 dd bs=512 count="$1" conv=sync <&5 | od -An -v -tx1 | tr -d ' \n' | fold -w 1024 |
    sed "s/0*\$//; s/^/response $server /"
  status=${PIPESTATUS[0]}
  echo
  return "$status"
}
state=silent
for _ in 1 2; do
  errors=$(for name; do
    send "$name" 1
    send "$name" 34
  done)
  { errors=$errors$(receive $((2 * $#)) 2>&1 >&6) && state=answered; } 6>&1
  case $errors in
    *od:* | *fold:* | *sed:* | *timeout:* | *tr:*) state=failed ;;
    *[Rr]efused*) state=refused ;;
    *'to host'* | *[Uu]nreachable*) state=unreachable ;;
    *'not permitted'*) state=forbidden ;;
    *'Permission denied'*) ;; # ICMPv6 "administratively prohibited"
    *'dd: '[!w]*) state=failed ;; # but not its warning about a partial read
  esac
  [ $state = silent ] || break
done
if [ $state = failed ]; then printf '%s\n' "$errors" >&2; else echo "server $server $state"; fi
