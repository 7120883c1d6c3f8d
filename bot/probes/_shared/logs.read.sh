# Functions that read logs as their owners. They need those of `unprivileged.run.sh`, and `list_links`.
# shellcheck disable=SC2016,SC2034,SC2154 # scripts for another shell; the results are read by the caller
# shellcheck disable=SC3067 # dash, bash and busybox have -O

# Sets $system_logs and $docker_logs.
# run_as_owner does not read root's files through a symlink, and these directories are often moved to another disk.
find_log_directories() {
  system_logs=$(readlink -f /var/log) || system_logs=/var/log
  docker_logs=/var/snap/docker/common/var-lib-docker/containers
  [ -d $docker_logs ] && [ ! -d /var/lib/docker/containers ] || docker_logs=/var/lib/docker/containers
  [ ! -e $docker_logs ] || docker_logs=$(readlink -f $docker_logs)
}

# Sets $quoting to 1 if the host's owner allows quoted lines, otherwise to 0.
check_quoting() {
  if limits_have 'allow[[:space:]]+log-lines'; then quoting=1; else quoting=0; fi
}

# Sets $centiseconds to the uptime.
read_centiseconds() {
  read -r centiseconds _ </proc/uptime
  centiseconds=${centiseconds%.*}${centiseconds#*.}
}

# Prints it as one word on one line.
# Arguments: path.
print_name() {
  case $1 in
    *[!!-~]*)
      printf %s "$1" | tr '\001-\040\177' '?'
      echo
      ;;
    *) printf '%s\n' "$1" ;;
  esac
}

# Copies its input with "|" before each line.
# No line of the input can then pass for a heading. The awk of busybox would start a new line at a NUL.
# Arguments: maximum number of lines.
mark_lines() {
  tr '\000' '?' | sed "s/^/|/; $1q"
  echo
}

# Calls enter_parent, and succeeds if the path has no symlink and leads to a regular file that only root can replace.
# Arguments: absolute path.
is_private_to_root() {
  [ -O "$1" ] && [ -r "$1" ] && enter_parent "$1" && cd -P . && [ "$PWD" = "$directory" ] || return
  case "$of_directory $of_entry" in '0:d'????-??-?' 0:-'*) ;; *) return 1 ;; esac
}

# Prints the end of the file, read as its owner, with the status of with_file.
# run_as_owner would also read root's private files as root, but starts three times as many processes.
# Arguments: path, bytes, lines.
read_log_file() (
  log_path=$1 log_bytes=$2 log_lines=$3
  [ -e "$log_path" ] || exit 0
  if is_private_to_root "$log_path" 2>/dev/null; then
    tail -c "$log_bytes" "$entry" | tail -n "$log_lines" | tr '\000' '?'
  else
    run_as_owner "$log_path" 'check_host_file "$1" && with_file "$1" tail -c "$2" | tail -n "$3"' "$log_bytes" "$log_lines"
  fi
)

# Prints up to four descriptors.
# Arguments: pid, pattern of the paths, pattern of those to leave out.
list_written_files() {
  writer_pid=$1 wanted_paths=$2 unwanted_paths=$3
  list_links "/proc/$writer_pid/fd" | awk -v wanted="$wanted_paths" -v unwanted="$unwanted_paths" '
    /^l.w/ && match($0, / [0-9]+ -> \//) {
      target = substr($0, RSTART + RLENGTH - 1)
      if (target ~ wanted && target !~ unwanted && !seen[target]++ && files++ < 4) {
        print substr($0, RSTART + 1, RLENGTH - 6)
      }
    }'
}

# Sets $written_file to the path as that process sees it.
# Opening /proc/PID/fd/N would bypass the permissions of the directories, so only the text of the link is used.
# Arguments: pid, descriptor.
find_written_file() {
  written_file=$(readlink "/proc/$1/fd/$2" && echo .) || return
  written_file=${written_file%?.}
  process_root=$(readlink "/proc/$1/root" && echo .) || return
  [ "${process_root%?.}" = / ] || written_file=${written_file#"${process_root%?.}"}
}

# Prints the end of a file that the process writes.
# A server that runs as root often logs into a directory of its workers' user, who can replace the file with a symlink.
# Arguments: pid, path, bytes.
read_process_file() {
  writer_pid=$1 log_path=$2 log_bytes=$3
  read_end='with_file "$1" tail -c "$2"'
  if ! has_own_ids "$writer_pid" || [ "$process_uid" != 0 ] || [ ! "/proc/$writer_pid/root" -ef / ]; then
    run_as_process "$writer_pid" "$read_end" "$log_path" "$log_bytes"
  elif [ "/proc/$writer_pid/root$log_path" -ef "$log_path" ]; then
    run_as_owner "$log_path" "$read_end" "$log_bytes"
  else
    run_beside_process "$NOBODY" "$UNUSED_GROUP" "$writer_pid" "$read_end" "$log_path" "$log_bytes"
  fi
}
