for tool in grep awk; do
  command -v "$tool" >/dev/null || { echo "$tool: not found" >&2; exit 127; }
done
files_of "$FILES"
exec 5>&1
PLAN=$({ echo; grep -sHvE "$SKIPS" $files /dev/null; eval "$MORE"; } 3>&- 5>&- | awk "$AWK" 9>&1 >&5 5>&-) || exit
exec 5>&-
unset AWK FILES SKIPS MORE files each ofall file
[ -n "$PLAN" ] || exit 0
