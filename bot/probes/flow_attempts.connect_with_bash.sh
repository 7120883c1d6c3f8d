# shellcheck shell=bash
# Makes the connection attempts on a host without Python.

to=$1 port=$2 protocol=$3 count=$4 together=$5 limit=$6
now() { read -r up rest </proc/uptime; now=$(( ${up%.*} * 1000 + 10#${up#*.} * 10 )); }
dial() {
  now; began=$now
  # shellcheck disable=SC2016 # this is code for another program
  said=$(timeout "$limit" bash -c 'exec 3<>"/dev/$1/$2/$3"' bash "$protocol" "$to" "$port" 2>&1)
  status=$?; now
  case $status$said in
    0*) word=connected; [ "$protocol" = tcp ] || word=sent ;;
    124*) word=silent ;; *refused*) word=refused ;; *nreachable*|*"No route"*) word=unreachable ;;
    *"assign requested"*) word=no-port ;; *permitted*) word=forbidden ;; *) word=silent ;;
  esac
  echo "try $1 $word $(( now - began )) - 0"
}
n=0
while [ $n -lt "$count" ]; do
  dial $n & n=$(( n + 1 )); [ $(( n % together )) != 0 ] || [ $n -ge "$count" ] || sleep 1
done
wait
