# Functions that print the virtual servers in keepalived's configuration.
#
# Only keepalived's parent process is read, and only if it has virtual servers: many run VRRP alone.

read_virtual_servers() { # pid
  read -r _ _ _ parent _ <"/proc/$1/stat" && ! grep -sqx keepalived "/proc/$parent/comm" || return 1
  configuration=$(emit_configuration "$1")
  printf '%s\n' "$configuration" | grep '^virtual_server' >/dev/null
}
print_configuration() { # table, pid
  printf '%s\n' "$configuration" | awk -v of="$1 $2" '
    sub(/^-- file [0-9]+ /, "") { print "file", of, $0; line = 0; next }
    { line++ }
    NF && ++printed > 20000 { print "line", of, line, "unresolved"; exit }
    NF { print "line", of, line, $0 }'
}
