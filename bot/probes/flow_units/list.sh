# Prints "unit NAME" or "configuration NAME" for each failed unit, or each init script, whose settings have the port.
# shellcheck disable=SC2154 # set by other parts of the program: flow_port

may_read configuration || exit 0
# A port follows a word that says so, or a wildcard or loopback address. Any other address may be that of a backend.
before='(listen|port|bind)[a-z_-]*["=: 	]+([^ 	;#]*:)?|(^|[ "=])(-[plb] ?|0[.]0[.]0[.]0:|127[.]0[.]0[.]1:|\[::1?\]:|[*]?:)'
pattern="($before)$flow_port([^0-9.]|\$)"
if [ -d /run/systemd/system ]; then
  services=$(systemctl --no-pager --no-legend --plain --state=failed,auto-restart --type=service,socket list-units) || exit
else
  services=$(for script in /etc/init.d/*; do [ ! -x "$script" ] || print_line "${script##*/}"; done)
fi
services=$(print_line "$services" | awk -v most="$MAX_SERVICES" '$1 ~ /^[A-Za-z0-9][A-Za-z0-9@:_.-]*$/ && n++ < most { print $1 }')
[ ! -d /run/systemd/system ] || for service in $services; do
  if systemctl --no-pager show -p ExecStart -p Environment -p Listen -- "$service" | grep -qiE -e "$pattern"; then
    print_line "unit $service"
  fi
done
# shellcheck disable=SC2086 # the names have been checked, and are split into words on purpose
run_as_nobody "$SEARCH_FILES" "$pattern" $services </dev/null
:
