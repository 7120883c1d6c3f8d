# Defines list_pid_files, which prints "SERVICE PID" for each init script that has a pid file.
#
# A pid file decides which service is restarted for a process, so no user may claim another service or process with it.
# shellcheck disable=SC2154,SC3067 # set by read_process_ids: process_uid; dash, bash and busybox have -O and -k

is_named_by_root() { # pid file; users may be able to write to a directory that root owns
  [ -O "${1%/*}" ] && [ -O "$1" ] && [ ! -L "$1" ]
}

find_service() { # pid file; sets $service
  directory=${1%/*} service=${1##*/}
  service=${service%.pid}
  # A service's own directory speaks only for that service: /run/redis/redis-server.pid.
  if [ "$directory" != /run ] && ! is_named_by_root "$1"; then
    case $service in "${directory##*/}"*) ;; *) service=${directory##*/} ;; esac
    # Nor for a service with a similar name that has its own place, such as redis-sentinel.
    [ ! -e "/run/$service.pid" ] && [ ! -d "/run/$service" ] || service=${directory##*/}
  fi
  for service in "$service" "${service%d}" "${directory##*/}"; do
    [ ! -f "/etc/init.d/$service" ] || [ ! -x "/etc/init.d/$service" ] || return 0
  done
  return 1
}

read_pid() { # pid file; sets $pid
  pid=
  if [ "${1%/*}" = /run ] && [ -O "$1" ] && [ ! -L "$1" ]; then
    [ ! -f "$1" ] || read -r pid _ <"$1" # php-fpm writes no newline, which makes read fail
    return 0
  fi
  may_read files && file_owner=$(print_owner "$1") || return
  # shellcheck disable=SC2016 # this is code for another program
  pid=$(run_as_owner "$1" 'with_file "$1" head -c 100')
  pid=${pid#"${pid%%[! ]*}"}
  pid=${pid%%[!0-9]*}
  [ "$file_owner" != 0 ] || return 0
  [ ! -k /run ] && [ -n "$pid" ] || return
  # Another user's file can only name a process of that user. /proc has no entry for a pid with a leading zero.
  read_process_ids "$pid" && [ "$process_uid" = "$file_owner" ] || pid=0
}

list_pid_files() {
  for parent in /run /run/*; do
    [ "$parent" = /run ] || [ ! -k "$parent" ] || continue # anybody can create files there, as in /run/lock
    for file in "$parent"/*.pid; do
      find_service "$file" && [ -e "$file" ] && read_pid "$file" && [ -n "$pid" ] || continue
      printf '%s %.20s\n' "$service" "$pid"
    done
  done
}
