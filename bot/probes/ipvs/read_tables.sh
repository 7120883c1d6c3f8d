
rows=$(grep -sHE '^(TCP|UDP|SCTP|FWM) |^  -> [0-9A-F[]|size=' $files /dev/null | awk '
  { split($0, part, "/"); pid = part[3] }
  /:IP Virtual Server version/ { head[pid] = $0; next }
  !(pid in seen) { seen[pid]; tables = tables " " pid }
  pid in head { print head[pid]; delete head[pid] }
  { print }
  END { print "tables" tables }')
tables=${rows##*tables}
rows=${rows%tables*}
printf '%s\n' "$rows"
[ -n "$tables" ] || { echo; exit 0; }
