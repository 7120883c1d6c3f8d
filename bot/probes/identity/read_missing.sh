# Prints the page size and the architecture if /proc did not have them.

case $PLAN in *page*) echo "page_size=$(getconf PAGESIZE)" ;; esac
case $PLAN in *machine*) ;; *) exit 0 ;; esac
command -v uname >/dev/null || {
  echo "uname: not found" >&2
  exit 127
}
echo "machine=$(uname -m)"
