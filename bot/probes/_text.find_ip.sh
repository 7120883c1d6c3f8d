
# by its path: a busybox sh has an ip of its own, which knows less
for ip in /usr/sbin/ip /sbin/ip /usr/bin/ip /bin/ip; do [ ! -x $ip ] || break; done
[ -x $ip ] || { echo "ip: not found" >&2; exit 127; }
