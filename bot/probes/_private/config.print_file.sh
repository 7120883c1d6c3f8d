# Prints the configuration file on its standard input, unless it is a key file.
#
# Arguments: its path, the directory of the main file.

target=$(readlink /proc/self/fd/0) && details=$(stat -L -c '%Y %A' /proc/self/fd/0) || exit
if printf '%s\n' "$1" "$target" | grep -qE "$KEY_FILES"; then
  printf 'unread key %s\n' "$1"
  exit 0
fi
# A user who can write to an included directory can link to one of root's private files.
if [ "$target" != "$1" ] && [ "$(id -u)" = 0 ]; then
  case "$details $target" in
    *' '??????????" $2"/*) ;;
    *' '???????-??' /'* | *' '??????????' /root/'*)
      printf 'unread link %s\n' "$1"
      exit 0
      ;;
  esac
fi
printf 'modified %s\nfile %s\n' "${details%% *}" "$1"
exec awk '{ print "|" $0 }'
