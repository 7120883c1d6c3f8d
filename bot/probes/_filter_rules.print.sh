
run() { name_of=$1; shift; echo "tool $name_of"; $within "$@" || echo "failed $name_of"; }
dump() {
  for family in ${families:-ip ip6}; do
    name=${family}tables; find_savers $family
    case $kinds in *" $family "*) [ -z "$legacy" ] || run $name-legacy $legacy -c ;; esac
    case $kinds in *' nft '*) [ -z "$modern" ] || run $name $modern -c ;; esac
  done
  case $kinds in *' nft '*) ! command -v nft >/dev/null || run nft nft list ruleset ;; esac
}
