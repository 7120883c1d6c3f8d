# Defines read_process_config, which finds the main files of a running server, and reads them.
#
# It adds two lines to those of `walk.sh`: "guessed" before a file that the process does not name, and "unread unknown /".
# shellcheck disable=SC2154 # set by the file functions and by walk.sh

# Like read_arguments, but also for the titles of nginx, php-fpm and sshd, which still contain the arguments.
read_server_arguments() {
  read_arguments
  case $arguments in
    *': master process '* | 'sshd: '*)
      arguments=$(printf '%s\n' "$arguments" | awk '
        sub(/^.* process [(]/, "process\n") {
          sub(/[)] *$/, "")
          print
          next
        }
        {
          sub(/^[^:]*: (master process )?/, "")
          sub(/( .listener.*| *)$/, "")
          count = split($0, option, / -/)
          for (i = 1; i <= count; i++) {
            sub(/ /, "\n", option[i])
            print (i > 1 ? "-" : "") option[i]
          }
        }')
      ;;
  esac
}

# Like option_values, but also for "-cVALUE".
# Arguments: pattern of the option's names, or nothing.
list_values() {
  [ -z "$1" ] || printf '%s\n' "$arguments" | awk -v names="^($1)" '
    is_value && /^[^-]/ { print }
    { is_value = $0 ~ names "$" }
    !is_value && (sub(names "=", "") || (/^-[^-]/ && sub(names, "")))'
}

# Reads one main file.
# Arguments: its encoded path.
read_main_file() {
  case $1 in /* | ./*) decode_path "$1" ;; *) decode_path "${prefix:+$prefix/}$1" ;; esac
  base=${CONFIG_ROOT_DIRECTIVE:+$prefix}
  [ "$CONFIG_RELATIVE_TO" != cwd ] || { make_absolute '' && base=$absolute; }
  make_absolute "$decoded"
  read_config "$absolute" "$base"
}

# Prints the default files that exist. If the title has an address, as that of Redis does, a file must name it.
list_default_files() {
  set -f
  IFS=' '
  for default in $CONFIG_DEFAULTS; do
    set +f
    case $default in
      /*) start=$root ;;
      ./*) start= ;;
      *) [ -n "$prefix" ] && start=$root$prefix/ || continue ;;
    esac
    for file in "$start"$default; do
      file=${file#"$root"}
      with_file "$file" grep -qiE -- "${address:+^[[:blank:]]*(port|tls-port|unixsocket)[\" ]+$address([^0-9]|\$)}"
      [ $? = 1 ] || printf '%s\n' "$file"
    done
  done
}

# Sets $paths to the most likely default file, and says if that is a guess.
choose_default_file() {
  program=${arguments%%"$line_break"*} address='' is_guess=''
  case ${CONFIG_HIDES_ARGUMENTS:+$program} in
    *' '*:*) address=${program##*:} is_guess=yes ;;
    *' '*) is_guess=yes ;;
  esac
  address=${address%% *}
  candidates=$(list_default_files)
  [ -n "$candidates" ] || [ "$address" != "${CONFIG_DEFAULT_PORT:-none}" ] || candidates=$(address='' list_default_files)
  paths=${candidates%%"$line_break"*}
  case $paths in
    '') [ -z "$is_guess" ] || echo 'unread unknown /' ;;
    ./* | "${prefix:-.}"/*) ;;
    *)
      # The default is compiled in, so a build outside the distribution's directories may have another one.
      case $program in /usr/*bin/* | /bin/* | /sbin/*) ;; /*) is_guess=yes ;; esac
      [ -z "$CONFIG_HIDES_ARGUMENTS" ] && [ "$paths" = "$candidates" ] || is_guess=yes
      ;;
  esac
  [ -z "$is_guess" ] || [ -z "$paths" ] || echo guessed
}

# Prints the configuration of the process whose command line read_server_arguments has read.
# Arguments: those that run_as_server passes.
read_process_config() {
  prefix=$(list_values "$CONFIG_PREFIX_OPTION")
  paths=$(list_values "$CONFIG_OPTION")
  prefix=${prefix%/} paths=${paths:-$1}
  if [ -n "$CONFIG_CONDITIONS" ]; then
    CONFIG_ID=$(list_values '-[CDGIPRVXdln]*i|--config-id' | tail -n 1)
    export CONFIG_ID="${CONFIG_ID:-${2%%.*}}"
  fi
  if [ -z "$CONFIG_OPTION" ]; then
    paths=$(list_default_files)
  elif [ -z "$paths" ]; then
    choose_default_file
  fi
  set -f
  IFS=$line_break
  for path in $paths $(list_values "$CONFIG_EXTRA_OPTION"); do read_main_file "$path"; done
  IFS=' '
  for path in $CONFIG_ALSO; do
    [ ! -e "$path" ] || read_main_file "$path"
  done
}
