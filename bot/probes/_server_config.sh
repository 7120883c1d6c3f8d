# Prints the statements of a server's configuration that decide its listen backlog. The server is never executed.

option_values() { # pattern of the option names, command line
  printf '%s\n' "$2" | tr '=()' '   ' | awk -v names="^($1)\$" '{ for (i = 1; i < NF; i++) if ($i ~ names) print $(i + 1) }'
}

config_statements() { # files; find would take a pair of braces in the program for its placeholder
  find -L "$@" -maxdepth 0 -type f -size +0 -size -4096 -exec awk '
    /^[ \t]*;/ { next }
    { sub(/#.*/, ""); gsub(/[\t\r"\047]/, " "); count = split($0, part, /[;}{]/) }
    {
      for (i = 1; i <= count; i++) {
        sub(/^ +/, "", part[i])
        if (part[i] ~ /^(\[|(listen|bind|include|port|unixsocket|maxconn|frontend|backend|defaults|global)([ =]|$))|backlog/)
          printf "config %s:%d:%.120s\n", FILENAME, FNR, part[i]
      }
    }' {} + 2>/dev/null
}

print_server_config() { # pid
  master=$1
  { read -r comm <"/proc/$1/comm"; } 2>/dev/null || return 0
  # Workers overwrite their command line, so it is taken from a parent with the same name.
  parent=$(awk '$1 == "PPid:" { print $2 }' "/proc/$1/status")
  if { read -r above <"/proc/$parent/comm"; } 2>/dev/null && [ "$above" = "$comm" ]; then master=$parent; fi
  command=$(head -c 4096 "/proc/$master/cmdline" | tr '\0\n' '  ')
  echo "server $1"
  for value in $(option_values --backlog "$command" | tr -cd '0-9\n'); do echo "config :0:--backlog $value"; done
  # The files of a container are not read: its links could lead anywhere on the host.
  [ "/proc/$master/root" -ef / ] || return 0
  case $comm in
    nginx) paths=$(option_values -c "$command"); paths=${paths:-/etc/nginx/nginx.conf} ;;
    haproxy) paths=$(option_values -f "$command") ;;
    php-fpm*) paths=$(option_values process "$command") ;;
    # Redis replaces its command line with its address, so the instance is recognised by its port.
    redis-server | valkey-server) paths='/etc/redis.conf /etc/redis/*.conf /etc/valkey/*.conf' ;;
    gunicorn) paths=$(option_values '-c|--config' "$command"); paths=${paths:-gunicorn.conf.py} ;;
    *) return 0 ;;
  esac
  case $paths in /*) base=${paths%/*} ;; *) base=$(readlink "/proc/$master/cwd") ;; esac
  echo "config :0:files"
  for _ in 1 2 3 4; do # levels of includes
    set --
    # Every argument of find must be a whole absolute path, or find reads it as an expression.
    set -f
    for path in $paths; do
      case $path in /*) directory= ;; *) directory=/${base#/}/ ;; esac
      [ ! -d "$directory$path" ] || path="$path/*.cfg"
      set +f
      # shellcheck disable=SC2086 # includes are globs
      set -- "$@" "$directory"$path
    done
    set +f
    [ $# -gt 0 ] || break
    statements=$(config_statements "$@")
    printf '%s\n' "$statements"
    paths=$(set -f; printf '%s\n' "$statements" | sed -n 's/^[^:]*:[0-9]*:include[ =]*//p')
  done | head -n "$MAX_STATEMENTS"
}
