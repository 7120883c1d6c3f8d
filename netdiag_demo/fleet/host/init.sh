#!/bin/sh
# PID 1 of a demo host: waits for its network, starts its services, keeps sshd running, and reaps orphaned processes.
# Argument: its PID as seen by the machine, or "guest" for a guest with its own kernel, whose network is ready already.
mkdir -p /run/sshd /run/lock
if [ "$1" != guest ]; then
    echo "pid $1"
    read -r word # the fleet writes "go" when the network is ready
    [ "$word" = go ] || exit 1
fi
exec 3>&1 </dev/null >>/var/log/boot.log 2>&1
# shellcheck disable=SC1091 # the file is only found at run time
. /etc/netdiag-demo/env
# shellcheck disable=SC2086 # split into words on purpose
[ -z "$MODULES" ] || modprobe -a $MODULES
ip -batch /etc/netdiag-demo/network
sysctl -qp /etc/netdiag-demo/sysctl
# shellcheck disable=SC1091 # the file is only found at run time
. /etc/netdiag-demo/start
for service in $SERVICES; do "/etc/init.d/$service" start; done
[ "$1" != guest ] || echo "netdiag guest ready" >&3
exec 3>&-
while :; do
    "$SSHD" -D -e &
    wait $!
    sleep 1
done
