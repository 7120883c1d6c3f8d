"""Shell functions for injecting faults."""

SHELL_HELPERS = """
mkdir -p /run/field; cd /run/field
PATH=/usr/sbin:/usr/bin:/sbin:/bin
alive() { kill -0 "$1" 2>/dev/null; }
peer() { # a namespace beside, that the host's own is wired to
  unshare -n sleep 600 </dev/null >/dev/null 2>&1 & echo $! >$1.pid
  until [ "$(readlink /proc/$(cat $1.pid)/ns/net)" != "$(readlink /proc/self/ns/net)" ]; do sleep 0.05; done
}
at() { peer=$(cat $1.pid); shift; nsenter -t $peer -n "$@"; }
run() { name=$1; shift; : >$name.out; setsid "$@" </dev/null >$name.out 2>&1 & echo $! >$name.pid; }
end() { # and wait: a process that is still ending holds its ports
  for name in "$@"; do
    [ ! -s $name.pid ] || while kill -9 $(cat $name.pid) 2>/dev/null; do sleep 0.05; done
    rm -f $name.pid
  done
}
. /etc/netdiag-demo/env
"""
