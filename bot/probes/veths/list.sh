# Prints the veth interfaces and the named network namespaces.

# shellcheck disable=SC2154 # set by other parts of the program: ip
links=$($ip -o link show type veth) || exit
[ -z "$links" ] || printf '%s\n' "$links"
echo
# the names only matter if a veth leads to a named namespace, but old versions of ip print only ids
case $links in
  *" link-netns "*) ;;
  *" link-netnsid "*)
    version=$($ip -V)
    version=${version##*-ss}
    case $version in *[!0-9]* | '') ;; *) [ "$version" -ge 180813 ] || echo nameless ;; esac
    exit 0
    ;;
  *) exit 0 ;;
esac
command -v grep >/dev/null || {
  echo "grep: not found" >&2
  exit 127
}
grep -sE ' - nsfs ' /proc/self/mountinfo
:
