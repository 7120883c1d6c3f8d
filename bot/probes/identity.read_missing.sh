
case $PLAN in *page*) echo "page_size=$(getconf PAGESIZE)" ;; esac
case $PLAN in *machine*) ;; *) exit 0 ;; esac
for tool in uname; do
  command -v "$tool" >/dev/null || { echo "$tool: not found" >&2; exit 127; }
done

echo "machine=$(uname -m)"
