# Prints the time, and "MTIME PATH" for the newest file in each of $ENTRIES below /etc, if it was modified in the last day.
# A daemon's user often owns its directory, so each entry is listed as its owner, and those of root as nobody.
# shellcheck disable=SC2016,SC2086,SC2153 # a script for another shell; the entries are fixed words

# Prints the newest recent file of each entry that has this owner.
# Arguments: uid.
list_entries() {
  entries=
  for row in $rows; do
    [ "${row%%:*}" != "$1" ] || entries="$entries ${row#*:}"
  done
  user=$1
  [ "$user" != 0 ] || user=$NOBODY
  run_as "$user" "$UNUSED_GROUP" host 'find "$@" -maxdepth 4 -type f -mmin -1440 ! -path "*[!A-Za-z0-9_./@+-]*" \
    ! -name ".*" -exec stat -c "%Y %n" {} +' $entries 6>&- </dev/null | awk -v entries="$entries " "$SELECT_NEWEST_EDITS"
}

may_read configuration || exit 0
date +%s
cd /etc || exit
set --
for entry in $ENTRIES; do
  [ ! -e "$entry" ] || set -- "$@" "$entry"
done
[ $# != 0 ] || exit 0
rows=$(stat -c '%u:%n' "$@") || exit
owners=' '
for row in $rows; do
  case $owners in *" ${row%%:*} "*) continue ;; esac
  owners="$owners${row%%:*} "
  list_entries "${row%%:*}"
done
