
links=$($ip -o link show type veth) || exit
[ -z "$links" ] || printf '%s\n' "$links"
echo
# where no wire leads to a name, it does not matter which names there are; but an old ip tells only numbers
case $links in
  *" link-netns "*) ;;
  *" link-netnsid "*)
    version=$($ip -V); version=${version##*-ss}
    case $version in *[!0-9]* | '') ;; *) [ "$version" -ge 180813 ] || echo nameless ;; esac
    exit 0 ;;
  *) exit 0 ;;
esac
for tool in grep; do
  command -v "$tool" >/dev/null || { echo "$tool: not found" >&2; exit 127; }
done

grep -sE ' - nsfs ' /proc/self/mountinfo
:
