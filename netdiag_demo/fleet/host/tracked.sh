#!/bin/sh
# keepalived runs this check every second: it succeeds while the tracked process runs.
kill -0 "$(cat /run/tracked.pid 2>/dev/null)" 2>/dev/null
