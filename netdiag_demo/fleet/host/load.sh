# Functions for the scripts that cause faults on a host.
# `load NAME KIND WORD...` starts programs/load.py, if it is not running yet, and waits until its load is established.
# `unload NAME` ends it. `becomes CONDITION` waits for a condition.
# shellcheck disable=SC1091 # the file is only found at run time
. /etc/netdiag-demo/env

# Succeeds if a load is running, and sets $pid.
# Nothing here starts a program only to look, because that takes a guest long.
# Arguments: name.
is_running() { { read -r pid <"/run/load-$1.pid"; } 2>/dev/null && kill -0 "$pid" 2>/dev/null; }

# Succeeds if a load has printed "ready".
# Arguments: name.
is_ready() {
    while read -r output_line; do
        [ "$output_line" != ready ] || return 0
    done <"/run/load-$1.out"
    return 1
}

# Stops a load.
# Arguments: name.
unload() {
    [ -s "/run/load-$1.pid" ] || return 0
    ! is_running "$1" || kill "$pid" 2>/dev/null || :
    tries=50
    while is_running "$1" && [ $tries -gt 0 ]; do
        sleep 0.1
        tries=$((tries - 1))
    done
    rm -f "/run/load-$1.pid"
}

# Starts a load, and fails unless it becomes ready.
# Arguments: name, arguments of load.py.
load() {
    load_name=$1
    shift
    ! is_running "$load_name" || return 0
    : >"/run/load-$load_name.out"
    setsid "$PYTHON" -I -S /etc/netdiag-demo/load.py "$@" </dev/null >"/run/load-$load_name.out" 2>&1 &
    echo $! >"/run/load-$load_name.pid"
    tries=240
    until is_ready "$load_name"; do
        tries=$((tries - 1))
        if [ $tries -lt 1 ] || ! is_running "$load_name"; then
            echo "the load $load_name did not start: $(tail -n 3 "/run/load-$load_name.out")" >&2
            unload "$load_name"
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
