# Runs as Redis's user, and prints whether the directives in $1, with the files that they include, make it save its data.
# It prints nothing if a file cannot be read.
# shellcheck disable=SC2154 # set by the file functions and select_server

select_server redis-server && eval "$config_settings"
printf '%s\n' "$1" | tr -d '"\047' | while read -r directive value; do
  if [ "$directive" = include ]; then
    make_absolute "$value"
    read_config "$absolute" "$(pwd -P)" | awk "$SORT_BY_LOAD_ORDER" || echo :unread
  else
    printf ':%s %s\n' "$directive" "$value"
  fi
done | awk '
  BEGIN { snapshots = 1 }
  { $0 = tolower(substr($0, index($0, ":") + 1)) }
  $1 == "unread" { unread = 1 }
  $1 == "save" { snapshots = NF > 1 }
  $1 == "appendonly" { journal = $2 == "yes" }
  END {
    if (!unread) print (snapshots || journal ? "yes" : "no")
  }'
