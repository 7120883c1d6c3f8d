# Prints the routing rules, the size of each table and the addresses.

# shellcheck disable=SC2154 # set by other parts of the program: ip
rules=$($ip -4 rule show) || exit
printf '%s\n' "$rules"
nl='
'
case $rules in *"$nl"*"$nl"*"$nl"*) ;; *) exit 0 ;; esac
for tool in awk head; do
  command -v "$tool" >/dev/null || { echo "$tool: not found" >&2; exit 127; }
done

echo
$ip -o -4 route show table all | head -n 20000 | awk '
  { table = "main"; for (i = 1; i < NF; i++) if ($i == "table") table = $(i + 1); routes[table]++ }
  END { for (table in routes) print table, routes[table] }'
echo
$ip -o -4 addr show
