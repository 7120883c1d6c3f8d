# Prints the firewall rules with their counters, with every tool that has some.

# shellcheck disable=SC2154 # set by other parts of the program: within
run() { name_of=$1; shift; echo "tool $name_of"; $within "$@" || echo "failed $name_of"; }
dump() {
  for family in ${families:-ip ip6}; do
    name=${family}tables; find_savers "$family"
    # shellcheck disable=SC2154 # set by other parts of the program: kinds
    case $kinds in *" $family "*) [ -z "$legacy" ] || run "$name-legacy" "$legacy" -c ;; esac
    case $kinds in *' nft '*) [ -z "$modern" ] || run "$name" "$modern" -c ;; esac
  done
  case $kinds in *' nft '*) ! command -v nft >/dev/null || run nft nft list ruleset ;; esac
}
