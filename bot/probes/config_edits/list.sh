# Prints the time, and "MTIME PATH" for the newest file in each of $ENTRIES below /etc, if it was modified in the last day.
# A daemon's user often owns its directory, so each entry is listed as its owner.
# shellcheck disable=SC2016 # a script for another shell

may_read configuration || exit 0
date +%s
list_newest='find "$1" -maxdepth 4 -type f -mmin -1440 ! -path "*[!A-Za-z0-9_./@+-]*" ! -name ".*" \
  -exec stat -c "%Y %n" {} + | sort -nr | head -n 1'
for entry in $ENTRIES; do
  [ -e "/etc/$entry" ] || continue
  run_as_owner "/etc/$entry" "$list_newest" 2>/dev/null |
    sed -n "1s|^\([0-9]\{1,12\}\) [.]/\(${entry}[A-Za-z0-9_./@+-]\{0,200\}\)\$|\1 /etc/\2|p" | grep .
done
exit 0
