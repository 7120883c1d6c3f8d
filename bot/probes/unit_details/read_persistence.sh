# Runs as Redis's user, and prints whether the directives in $1, with the files that they include, make it save its data.
# It prints nothing if a file cannot be read.

# Prints the save and appendonly directives, or "unread". Reads directives.
# Arguments: levels of includes left.
print_settings() {
  grep -iE '^[[:space:]]*(save|appendonly|include)([[:space:]]|$)' | tr -d '"\r\047' | while read -r directive value; do
    case $directive in
      [Ii]*)
        [ "$1" -gt 0 ] && text=$(with_file "$value" cat) || {
          echo unread
          continue
        }
        printf '%s\n' "$text" | print_settings $(($1 - 1))
        ;;
      *) printf '%s %s\n' "$directive" "$value" ;;
    esac
  done
}

printf '%s\n' "$1" | print_settings 4 | awk '
  BEGIN { snapshots = 1 }
  { $0 = tolower($0) }
  $1 == "unread" { unread = 1 }
  $1 == "save" { snapshots = NF > 1 }
  $1 == "appendonly" { journal = $2 == "yes" }
  END {
    if (!unread) print (snapshots || journal ? "yes" : "no")
  }'
