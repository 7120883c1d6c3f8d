# Defines read_server_arguments, for a script that runs without privileges.

# Like read_arguments, but also for nginx and php-fpm, which replace their arguments with one title:
# "... process nginx -c FILE -g ..." and "... process (FILE)".
read_server_arguments() {
  read_arguments
  case $arguments in
    *'master process '*)
      arguments=$(printf '%s\n' "$arguments" | awk '
      sub(/^.* process [(]/, "") {
        sub(/[)] *$/, "")
        print "process"
        print
        next
      }
      {
        count = split($0, option, / -/)
        for (i = 2; i <= count; i++) {
          sub(/ /, "\n", option[i])
          print "-" option[i]
        }
      }')
      ;;
  esac
}
