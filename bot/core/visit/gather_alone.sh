# Runs the gather function of a single probe, ahead of that probe's script.

for tool in grep awk; do
  command -v "$tool" >/dev/null || {
    echo "$tool: not found" >&2
    exit 127
  }
done
files_of "$FILES"
exec 5>&1
# shellcheck disable=SC2154 # set by other parts of the program: files
# shellcheck disable=SC2086 # split into words on purpose
PLAN=$({
  echo
  grep -sHvE "$SKIPS" $files /proc/./uptime
  eval "$MORE" 2>/dev/null
} 3>&- 5>&- | awk "$AWK" 9>&1 >&5 5>&-) || exit
exec 5>&-
unset AWK FILES SKIPS MORE files netns_files process_files file dir
[ -n "$PLAN" ] || exit 0
