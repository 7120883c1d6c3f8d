# Functions for the scripts that cause faults on a host.
# `load NAME KIND WORD...` starts programs/load.py, if it is not running yet, and waits until its load is established.
# `unload NAME` ends it. `becomes CONDITION` waits for a condition.
# shellcheck disable=SC1091 # the file is only found at run time
. /etc/netdiag-demo/env

# Nothing here starts a program only to look, because that takes a guest long.
running() { { read -r pid <"/run/load-$1.pid"; } 2>/dev/null && kill -0 "$pid" 2>/dev/null; }

is_ready() {
    while read -r said; do
        [ "$said" != ready ] || return 0
    done <"/run/load-$1.out"
    return 1
}

unload() {
    [ -s "/run/load-$1.pid" ] || return 0
    ! running "$1" || kill "$pid" 2>/dev/null || :
    tries=50
    while running "$1" && [ $tries -gt 0 ]; do
        sleep 0.1
        tries=$((tries - 1))
    done
    rm -f "/run/load-$1.pid"
}

load() {
    what=$1
    shift
    ! running "$what" || return 0
    : >"/run/load-$what.out"
    setsid "$PYTHON" -I -S /etc/netdiag-demo/load.py "$@" </dev/null >"/run/load-$what.out" 2>&1 &
    echo $! >"/run/load-$what.pid"
    tries=240
    until is_ready "$what"; do
        tries=$((tries - 1))
        if [ $tries -lt 1 ] || ! running "$what"; then
            echo "the load $what did not start: $(tail -n 3 "/run/load-$what.out")" >&2
            unload "$what"
            return 1
        fi
        sleep 0.25
    done
}

# Waits up to 30 seconds until a shell condition is true.
becomes() {
    tries=75
    until eval "$1"; do
        tries=$((tries - 1))
        [ $tries -gt 0 ] || { echo "timed out waiting for: $1" >&2; return 1; }
        sleep 0.4
    done
}
