# Prints the units of a service manager. For a user's manager, it runs as that user.
# Arguments: the user's uid or "system".

if [ "$1" = system ]; then
  manager=--system
else
  manager=--user
  export XDG_RUNTIME_DIR="/run/user/$1"
fi
properties=$(systemctl "$manager" --no-pager show '*.service' '*.socket' '*.target' -p Id,MainPID,ActiveState,KillMode \
  -p RemainAfterExit,RefuseManualStart,RefuseManualStop,InactiveExitTimestampMonotonic,WorkingDirectory \
  -p ExecStop,ExecStopPost,RequiredBy,RequisiteOf,BoundBy,ConsistsOf,PropagatesStopTo) || exit
printf '%s\n' "$properties" | awk "$REDUCE_UNITS"
