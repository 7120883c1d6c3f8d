# Installs the rules of `netdiag gate script --limits`. A copy beside them later shows whether the host has edited them.

# Prints the rules of its input, without comments.
list_rules() { awk '{ sub(/#.*/, ""); gsub(/\r/, "") } NF { $1 = $1; print }'; }

# Succeeds if the host has no limits file, or one that is as an installer wrote it.
has_unedited_limits() {
  [ ! -L "$LIMITS" ] || return 1
  [ -e "$LIMITS" ] || return 0
  if [ -e "$LIMITS.installed" ]; then
    [ "$(cat "$LIMITS")" = "$(cat "$LIMITS.installed")" ]
  else
    # The comments of the first file differ between releases.
    grep -q "^# What netdiag's key may do" "$LIMITS" && [ "$(list_rules <"$LIMITS")" = 'allow read' ]
  fi
}

# Exits before anything is changed if new rules would replace the host's own edits.
protect_edited_limits() {
  if [ -z "$NEW_LIMITS" ] || has_unedited_limits; then return 0; fi
  [ -L "$LIMITS" ] || [ "$(cat "$LIMITS")" != "$NEW_LIMITS" ] || return 0
  if [ "$(cat "$LIMITS.installed" 2>/dev/null)" = "$NEW_LIMITS" ]; then
    echo "netdiag gate: kept the edits that this host has made to $LIMITS"
    NEW_LIMITS=
    return 0
  fi
  {
    printf '%s\n' "$NEW_LIMITS" | list_rules | sed 's/^/new /'
    list_rules <"$LIMITS" | sed 's/^/old /'
  } | awk '
    { rule[NR] = substr($0, 5); has[$1, rule[NR]] = 1 }
    END {
      for (k = 1; k <= NR; k++) {
        if (!has["old", rule[k]]) print "only in the new rules: " rule[k]
        if (!has["new", rule[k]]) print "only on this host:     " rule[k]
      }
    }' >&2
  fail "$LIMITS was edited on this host, so nothing was installed. To replace it, add the argument replace-limits"
}

# Writes the new rules, or the read-only default if the host has none.
install_limits() {
  if [ -z "$NEW_LIMITS" ]; then
    [ -e "$LIMITS" ] || [ -L "$LIMITS" ] || install_file "$LIMITS" 644 "$FIRST_LIMITS"
    return
  fi
  if [ -f "$LIMITS" ] && [ "$(cat "$LIMITS")" != "$NEW_LIMITS" ]; then
    install_file "$LIMITS.previous" 644 "$(cat "$LIMITS")"
    echo "netdiag gate: replacing $LIMITS; its old text is in $LIMITS.previous"
  fi
  install_file "$LIMITS" 644 "$NEW_LIMITS"
  install_file "$LIMITS.installed" 644 "$NEW_LIMITS"
}
